# Makes the image of a database server highly available: the project's own, or one of images/packages. It uses neither
# a shell nor a package manager of that image. The target redis is for Redis and Valkey.
ARG SERVER=pawskind.invalid/server
ARG PATRONI=scratch

# The server starts once as its image would start it, and says which libraries and modules it loads.
FROM ${SERVER} AS examined
USER 0:0
COPY member request.json /pawskind/
RUN ["/pawskind/member", "examine", "/pawskind/request.json", "/pawskind/server.json"]

FROM ${SERVER} AS redis
USER 0:0
COPY member /usr/local/bin/member
COPY --from=examined /pawskind/server.json /opt/pawskind/
RUN ["/usr/local/bin/member", "adapt", "/opt/pawskind/server.json"]
ENV PATH=/opt/pawskind/bin:/opt/pawskind/server:$PATH:/usr/local/bin
USER 10001:10001
WORKDIR /
STOPSIGNAL SIGTERM
HEALTHCHECK NONE
ENTRYPOINT []
CMD ["redis-server"]

FROM ${PATRONI} AS patroni

FROM redis AS postgres
COPY --from=patroni /opt/pawskind /opt/pawskind
CMD ["patroni", "/etc/patroni/patroni.yml"]
