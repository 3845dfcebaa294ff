name: a job in a container
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    container:
      image: debian:trixie-slim
    steps:
      - run: cat /etc/debian_version
