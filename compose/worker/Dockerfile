# The image `jarnetes-worker`: a machine with systemd, and upstream's programs for a node. It needs
# only this folder. docs/guide/workers.md says how to use it.
ARG JARNETES_BASE=debian:trixie-slim
# An image that has upstream's programs below /usr, for machines that can't download them.
ARG JARNETES_WORKER_PROGRAMS=released
# A prebuilt image of Jarnetes. The last stage takes its worker image instead of building one.
ARG JARNETES_IMAGE

FROM ${JARNETES_BASE} AS system
# BuildKit skips this stage for a prebuilt image. The classic builder would go on to build everything.
ARG JARNETES_IMAGE
RUN [ -z "$JARNETES_IMAGE" ] || { echo "Run 'docker pull $JARNETES_IMAGE-worker', and start the lab without --build." >&2; exit 1; }
# The last two lines of packages are for the shell of the exam's nodes, which make their own SSH keys.
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      busybox-static ca-certificates catatonit containernetworking-plugins curl \
      iproute2 iptables mount nftables procps runc socat systemd \
      bash-completion bind9-dnsutils git jq less nano net-tools openssh-client openssh-server \
      python3 sudo vim \
 && mkdir -p /opt/cni/bin && cd /usr/lib/cni && mv bridge host-local loopback portmap ptp /opt/cni/bin \
 && rm -rf /usr/lib/cni /etc/ssh/ssh_host_* /var/lib/apt/lists/* /var/cache/apt/*

# A checkout on Windows may have CRLF and no executable bits, and the copy in the jar has no bits.
FROM ${JARNETES_BASE} AS sources
COPY . /src
RUN cd /src && rm Dockerfile && sed -i 's/\r$//' ./* && chmod 755 . ./* && chmod 644 ./*.*

# make-images repeats the last two tags, and so do the add-ons' manifests.
FROM coredns/coredns:1.14.6@sha256:900f9c109f7a33545d3c811516e8376df9019147b750f5ce3e254468769176ea AS coredns
FROM registry.k8s.io/metrics-server/metrics-server:v0.8.1@sha256:b2d2efaf5ac3b366ed0f839d2412a2c4279d4fc2a2a733f12c52133faed36c41 AS metrics
FROM registry.k8s.io/networking/kube-network-policies:v0.8.0@sha256:1098ef1f4597f14550654df8a658128d5654e0523dfec3c0660dccf5cc905263 AS policies

FROM system AS released
COPY --from=sources /src/download /src/downloads.txt /src/
RUN /src/download /src/downloads.txt "$(dpkg --print-architecture)" /usr
COPY --from=coredns /coredns /usr/bin/
COPY --from=metrics /metrics-server /usr/bin/
COPY --from=policies /bin/netpol /usr/bin/

FROM ${JARNETES_WORKER_PROGRAMS} AS programs

# An image that a user names in JARNETES_WORKER_PROGRAMS may lack what has a star.
FROM system AS packed
COPY --from=programs /usr/bin/coredns /usr/bin/kubeadm /usr/bin/kubectl /usr/bin/kubelet /usr/bin/kube-proxy \
    /usr/bin/metrics-server* /usr/bin/netpol* /usr/older* /usr/share/gateway-api* /programs/
COPY --from=sources /src/make-images /src/image-archive /src/make-packages /src/kubelet.service /src/10-kubeadm.conf /src/
RUN mkdir /packed && /src/make-images /programs /packed/images.tar && /src/make-packages /programs /packed

FROM system AS built-worker
COPY --from=programs /usr/bin/containerd /usr/bin/containerd-shim-runc-v2 /usr/bin/ctr /usr/bin/kube-proxy \
    /usr/bin/crictl* /usr/bin/helm* /usr/bin/yq* /usr/bin/
COPY --from=packed /packed /usr/local/lib/worker
COPY --from=sources /src /usr/local/lib/worker
RUN /usr/local/lib/worker/make-system
# With the variable `container`, systemd leaves the host's clock and modules alone.
ENV container=docker CONTAINERD_NAMESPACE=k8s.io CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=true \
    OFFLINE=false POD_PROXY=true POD_RANGE=10.200.0.0/16 SERVICE_RANGE=10.0.0.0/24 CLUSTER_DNS=10.0.0.10
HEALTHCHECK --interval=3s --timeout=60s --start-period=10m --retries=20 CMD ["worker", "health"]
# What makes systemd halt.
STOPSIGNAL SIGRTMIN+3
ENTRYPOINT ["worker"]
CMD ["join"]

FROM ${JARNETES_IMAGE:-built}-worker
