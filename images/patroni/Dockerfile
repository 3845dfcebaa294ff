# Patroni in /opt/pawskind, with its own Python and C library. The folder runs in any image of the same CPU, also in
# one of Alpine. images/server adds it to a PostgreSQL server. Patroni comes from PyPI.
FROM debian:trixie-slim AS assembled
RUN echo 'path-exclude=/usr/bin/py3compile' > /etc/dpkg/dpkg.cfg.d/py3compile \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
       python3-click python3-dateutil python3-dnspython python3-etcd python3-prettytable python3-psutil \
       python3-psycopg2 python3-urllib3 python3-yaml \
    && cp -a /usr/lib/python3/dist-packages /packages \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
       patch python3-pip python3-setuptools
COPY .ca-bundle.crt requirements.txt /tmp/
COPY patches /opt/pawskind/patches
RUN if [ -s /tmp/.ca-bundle.crt ]; then export PIP_CERT=/tmp/.ca-bundle.crt; fi \
    && pip3 install --require-hashes --no-deps --no-build-isolation --no-compile --target=/packages \
         -r /tmp/requirements.txt \
    && for file in /opt/pawskind/patches/*; do \
         patch -d /packages -p1 --forward --fuzz=0 --no-backup-if-mismatch -i $file || exit 1; \
       done
COPY assemble.sh /tmp/
RUN bash /tmp/assemble.sh

FROM scratch
COPY --from=assembled /opt/pawskind /opt/pawskind
