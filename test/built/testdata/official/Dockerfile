# Images that are laid out like the official ones, which cannot be pulled here: the same users, folders, variables,
# volumes and stop signals, and an entrypoint that starts as root.
FROM debian:trixie-slim AS compiled
RUN apt-get update && apt-get install -y --no-install-recommends gcc libc6-dev
COPY greeting.c /
RUN gcc -shared -fPIC -o /greeting.so /greeting.c

FROM debian:trixie-slim AS postgres
RUN groupadd -r -g 999 postgres && useradd -r -g postgres -u 999 -d /var/lib/postgresql postgres \
    && mkdir -p /etc/postgresql-common /docker-entrypoint-initdb.d \
    && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
    && apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends postgresql-17 gosu \
    && localedef -i en_US -f UTF-8 en_US.UTF-8 \
    && mv /usr/share/postgresql/17/postgresql.conf.sample /usr/share/postgresql \
    && ln -s ../postgresql.conf.sample /usr/share/postgresql/17 \
    && install -d -o postgres -g postgres -m 1777 /var/lib/postgresql/data
ENV LANG=en_US.utf8 PG_MAJOR=17 PG_VERSION=17.0-1.pgdg13+1 PGDATA=/var/lib/postgresql/data
ENV PATH=$PATH:/usr/lib/postgresql/17/bin
VOLUME /var/lib/postgresql/data
COPY postgres.sh /usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
STOPSIGNAL SIGINT
CMD ["postgres"]

# Two extensions that pawskind's packages lack. The image loads one by its command, and creates it by a script.
FROM postgres AS extended
RUN apt-get update && apt-get install -y --no-install-recommends postgresql-17-cron postgresql-17-hll
RUN echo 'CREATE EXTENSION hll;' >/docker-entrypoint-initdb.d/10-hll.sql
CMD ["postgres", "-c", "shared_preload_libraries=pg_cron", "-c", "cron.database_name=shop"]

# As on Alpine: BusyBox in place of GNU's tools, no package manager, and another number for the user.
FROM postgres AS busybox
COPY busybox.sh /
RUN usermod -u 70 postgres && chown postgres /run/postgresql && sh /busybox.sh

# Valkey without Bash, and with a module that its entrypoint loads.
FROM debian:trixie-slim AS valkey
COPY busybox.sh /
RUN apt-get update && apt-get install -y --no-install-recommends valkey-server gosu \
    && sh /busybox.sh && rm /usr/bin/bash && mkdir /data && chown valkey /data
COPY --from=compiled /greeting.so /usr/lib/valkey/
COPY valkey.sh /usr/local/bin/docker-entrypoint.sh
VOLUME /data
WORKDIR /data
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["valkey-server"]
