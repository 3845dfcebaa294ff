# A database server from packages, for an environment that names no image or cannot get it. images/server makes it
# highly available. The target debian has the packages of DEBIAN, and the target conda also those of CONDA.
ARG SUITE=trixie
FROM debian:${SUITE}-slim AS debian
ARG DEBIAN
# The package ssl-cert generates a private key, which no image may publish. The image of PostGIS creates its extension
# in a new database, so this one does, too.
RUN apt-get update \
    && mkdir -p /etc/postgresql-common /docker-entrypoint-initdb.d \
    && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends curl ${DEBIAN} \
    && if [ -d /usr/share/i18n ]; then localedef -i en_US -f UTF-8 en_US.UTF-8; fi \
    && apt-get clean \
    && rm -rf /var/lib/apt/lists/* /var/cache/debconf/* /var/cache/apt/*.bin /var/log/* \
       /usr/share/doc/* /usr/share/man/* /usr/share/locale/* /usr/share/postgresql/*/man \
       /usr/lib/postgresql/*/lib/bitcode /var/lib/postgresql /etc/redis /etc/valkey \
    && find /etc \( -name '*snakeoil*' -o -lname '*snakeoil*' \) -delete \
    && if ls /usr/share/postgresql/*/extension/postgis.control 2>/dev/null; then \
         echo 'CREATE EXTENSION IF NOT EXISTS postgis;' > /docker-entrypoint-initdb.d/10_postgis.sql; \
       fi
ENV LANG=C.UTF-8

FROM debian:trixie-slim AS installed
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends python3-pip
COPY .ca-bundle.crt requirements.txt install.py /tmp/
RUN if [ -s /tmp/.ca-bundle.crt ]; then export PIP_CERT=/tmp/.ca-bundle.crt; fi \
    && pip3 install --require-hashes --no-deps --target=/tmp -r /tmp/requirements.txt
ARG CONDA
RUN if [ -s /tmp/.ca-bundle.crt ]; then export SSL_CERT_FILE=/tmp/.ca-bundle.crt; fi \
    && python3 /tmp/install.py /files /opt/conda ${CONDA} \
    && cd /files/opt/conda \
    && rm -rf include man share/doc share/man share/info share/gir-1.0 share/locale share/terminfo/[!svx] \
    && find . -name '*.a' -delete \
    && if [ -e share/extension/postgis.control ]; then \
         mkdir /files/docker-entrypoint-initdb.d \
         && echo 'CREATE EXTENSION IF NOT EXISTS postgis;' > /files/docker-entrypoint-initdb.d/10_postgis.sql; \
       fi

FROM debian AS conda
COPY --from=installed /files /
ENV PATH=$PATH:/opt/conda/bin PROJ_DATA=/opt/conda/share/proj GDAL_DATA=/opt/conda/share/gdal
