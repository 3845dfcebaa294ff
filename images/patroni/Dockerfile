# PostgreSQL with Patroni. SUITE and PG_MAJOR go together: Debian bookworm has PostgreSQL
# 15, trixie 17, forky 18. Bookworm has no pgvector. Patroni comes from PyPI.
ARG SUITE=trixie
FROM debian:${SUITE}-slim AS packages
ARG PG_MAJOR=17
# With 1 the image also has PostGIS, which needs 300 MB.
ARG POSTGIS=0
# Only the compiled Python files that Patroni imports are kept: they halve its start
# time, and the others take space. So packages do not compile theirs.
# The package ssl-cert generates a private key, which no image may publish.
RUN echo 'path-exclude=/usr/bin/py3compile' > /etc/dpkg/dpkg.cfg.d/py3compile \
    && apt-get update \
    && mkdir -p /etc/postgresql-common \
    && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
       postgresql-${PG_MAJOR} postgresql-client-${PG_MAJOR} \
       $([ "${PG_MAJOR}" = 15 ] || echo postgresql-${PG_MAJOR}-pgvector) \
       $([ "${POSTGIS}" = 0 ] || echo postgresql-${PG_MAJOR}-postgis-3) \
       python3-click python3-dateutil python3-dnspython python3-etcd python3-prettytable python3-psutil \
       python3-psycopg2 python3-urllib3 python3-yaml curl xz-utils zstd \
    && localedef -i en_US -f UTF-8 en_US.UTF-8 \
    && apt-get clean \
    && rm -rf /var/lib/apt/lists/* /var/cache/debconf/* /var/cache/apt/*.bin /var/log/* \
       /usr/share/doc/* /usr/share/man/* /usr/share/locale/* /usr/share/postgresql/${PG_MAJOR}/man \
       /usr/lib/postgresql/${PG_MAJOR}/lib/bitcode /var/lib/postgresql \
    && find / -xdev -name __pycache__ -type d -prune -exec rm -rf {} + \
    && find /etc/ssl \( -name '*snakeoil*' -o -lname '*snakeoil*' \) -delete \
    && userdel postgres \
    && groupadd -g 10001 postgres \
    && useradd -u 10001 -g 10001 -d /home/postgres -m -s /bin/bash postgres

FROM packages AS patroni
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends patch python3-pip python3-setuptools
COPY .ca-bundle.crt requirements.txt /tmp/
COPY patches /files/usr/share/patroni/patches
RUN if [ -s /tmp/.ca-bundle.crt ]; then export PIP_CERT=/tmp/.ca-bundle.crt; fi \
    && code=/files/usr/lib/python3/dist-packages \
    && pip3 install --require-hashes --no-deps --no-build-isolation --no-compile --target=$code \
         -r /tmp/requirements.txt \
    && mkdir /files/usr/bin \
    && mv $code/bin/patroni $code/bin/patronictl /files/usr/bin \
    && rm -r $code/bin \
    && for file in /files/usr/share/patroni/patches/*; do \
         patch -d $code -p1 --forward --fuzz=0 --no-backup-if-mismatch -i $file || exit 1; \
       done

FROM packages
ARG PG_MAJOR=17
COPY --from=patroni /files /
# Patroni's compiled files get no time of their sources, so that they are the same in each build.
RUN python3 -m compileall -q --invalidation-mode=unchecked-hash /usr/lib/python3/dist-packages/patroni \
    && python3 -c "import patroni.__main__, patroni.dcs.etcd3, patroni.api, patroni.ha, patroni.postgresql, \
         patroni.watchdog, psycopg2, multiprocessing.popen_fork" \
    && python3 -B /usr/bin/patronictl version \
    && find /usr/lib/python3* -name __pycache__ -exec chmod -R a+rX {} +
COPY member /usr/local/bin/member
ENV PATH=/usr/lib/postgresql/${PG_MAJOR}/bin:/usr/local/bin:/usr/bin:/bin \
    LANG=C.UTF-8 PYTHONUNBUFFERED=1
USER 10001:10001
CMD ["patroni", "/etc/patroni/patroni.yml"]
