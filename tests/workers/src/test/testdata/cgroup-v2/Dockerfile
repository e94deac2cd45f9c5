# A laptop for CgroupV2Test: Debian's kernel and systemd with a current Docker, and qemu to run them.
ARG JARNETES_BASE=debian:trixie-slim

FROM ${JARNETES_BASE} AS laptop
ENV DEBIAN_FRONTEND=noninteractive
# Only the unstable suite has a current Docker. A mirror's list of it may be older than its one week.
RUN apt-get update \
 && apt-get install -y --no-install-recommends apparmor iptables linux-image-cloud-amd64 systemd-sysv udev \
 && mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1) \
 && echo "deb [check-valid-until=no] $mirror sid main" > /etc/apt/sources.list.d/sid.list && apt-get update \
 && apt-get install -y --no-install-recommends docker.io docker-cli docker-compose
COPY student /

FROM ${JARNETES_BASE}
RUN apt-get update && apt-get install -y --no-install-recommends e2fsprogs qemu-system-x86
COPY --from=laptop / /laptop
COPY start /
ENTRYPOINT ["/start"]
