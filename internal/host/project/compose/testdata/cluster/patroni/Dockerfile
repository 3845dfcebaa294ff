FROM debian:trixie
RUN apt-get install patroni
