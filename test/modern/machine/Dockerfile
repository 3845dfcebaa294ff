# A user's machine: a current Docker with buildx and Compose, Podman 5, and a user without root. It has no Go.
FROM debian:forky-slim
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
       docker.io docker-cli docker-buildx docker-compose runc iptables nftables iproute2 \
       podman netavark aardvark-dns catatonit bindfs fuse3 git ca-certificates procps \
    && apt-get clean \
    && rm -rf /var/lib/apt/lists/* \
    && mkdir -p /lib/modules \
    && useradd --create-home --uid 1000 --groups docker user
VOLUME /var/lib/docker /var/lib/containerd /var/lib/containers /home /tmp
