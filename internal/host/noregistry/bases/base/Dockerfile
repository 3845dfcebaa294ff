# Takes the place of a base image that no registry provides, such as node:22 or eclipse-temurin:21. The recipes build
# with it, too. The arguments are in ../standin.go and internal/host/images/build/standin.go.
FROM debian:trixie-slim
COPY certificates commands setup /usr/local/lib/pawskind/
ARG PACKAGES=
RUN sh /usr/local/lib/pawskind/setup $PACKAGES
COPY languages /usr/local/lib/pawskind/
ARG NODE=
ARG PYTHON=
RUN sh /usr/local/lib/pawskind/languages
ARG COMPILERS=
RUN if [ -n "$COMPILERS" ]; then apt-get update && apt-get install -y --no-install-recommends $COMPILERS; fi
# Empty without the language: tools that a Dockerfile installs itself would fail on a folder that does not exist.
ARG JAVA_FOLDER=
ARG NODE_FOLDER=
ENV JAVA_HOME=$JAVA_FOLDER npm_config_nodedir=$NODE_FOLDER
CMD ["bash"]
