# The image `jarnetes-worker`: a node made of upstream's kubelet, kube-proxy, crictl and CoreDNS, and
# Debian's containerd. It needs only this folder. docs/guide/workers.md says how to use it.
ARG JARNETES_BASE=debian:trixie-slim
# An image that has upstream's programs in /usr/bin, for machines that can't download them.
ARG JARNETES_WORKER_PROGRAMS=released
# A prebuilt image of Jarnetes. The last stage takes its worker image instead of building one.
ARG JARNETES_IMAGE

FROM ${JARNETES_BASE} AS system
# BuildKit skips this stage for a prebuilt image. The classic builder would go on to build everything.
ARG JARNETES_IMAGE
RUN [ -z "$JARNETES_IMAGE" ] || { echo "Run 'docker pull $JARNETES_IMAGE-worker', and start the lab without --build." >&2; exit 1; }
# The last line of packages is for the shell of the exam's nodes, which make their own SSH keys.
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      busybox-static ca-certificates catatonit containerd containernetworking-plugins curl \
      iproute2 iptables mount nftables procps runc socat \
      bash-completion jq less nano net-tools openssh-client openssh-server sudo vim-tiny \
 && find /usr/lib/cni -type f | grep -vE '/(bridge|host-local|loopback|portmap|ptp)$' | xargs rm \
 && rm -rf /etc/ssh/ssh_host_* /usr/bin/containerd-shim /usr/bin/containerd-shim-runc-v1 /var/lib/apt/lists/* /var/cache/apt/*

# A checkout on Windows may have CRLF and no executable bits, and the copy in the jar has no bits.
FROM ${JARNETES_BASE} AS sources
COPY . /src
RUN cd /src && rm Dockerfile && sed -i 's/\r$//' ./* && chmod 755 . ./* && chmod 644 ./*.*

FROM coredns/coredns:1.8.4@sha256:6e5a02c21641597998b4be7cb5eb1e7b02c0d8d23cce4dd09f4682d463798890 AS coredns

FROM system AS released
COPY --from=sources /src/download /src/downloads.txt /src/downloads-crictl.txt /src/
# crictl comes from another server, and a worker runs without it.
RUN architecture=$(dpkg --print-architecture); \
    /src/download /src/downloads-crictl.txt "$architecture" /usr/bin & \
    /src/download /src/downloads.txt "$architecture" /usr/bin && wait
COPY --from=coredns /coredns /usr/bin/

FROM ${JARNETES_WORKER_PROGRAMS} AS programs

FROM system AS images
COPY --from=programs /usr/bin/coredns /usr/bin/
COPY --from=sources /src/make-images /src/image-archive /src/
RUN /src/make-images /images.tar

FROM system AS built-worker
COPY --from=programs /usr/bin/kubeadm /usr/bin/kubectl /usr/bin/kubelet /usr/bin/kube-proxy /usr/bin/crictl* \
    /usr/local/bin/
COPY --from=images /images.tar /opt/worker/
COPY --from=sources /src /opt/worker
# A node's identity is kept in the volume, so that it outlives the container.
RUN mkdir -p /etc/containerd /etc/cni/net.d /etc/kubelet.conf.d /var/etc/kubernetes/manifests \
 && ln -s /var/etc/kubernetes /etc/ && ln -s /opt/worker/worker /usr/local/bin/ \
 && { [ -e /usr/local/bin/crictl ] || ln -s /opt/worker/no-crictl /usr/local/bin/crictl; } \
 && mv /opt/worker/crictl.yaml /etc/ \
 && mv /opt/worker/containerd.toml /etc/containerd/config.toml \
 && mv /opt/worker/kubelet.conf /etc/kubelet.conf.d/10-container.conf
# With the variable `container`, containerd loads no AppArmor profile into the host's kernel.
ENV container=docker CONTAINERD_NAMESPACE=k8s.io OFFLINE=false POD_PROXY=true \
    POD_RANGE=10.200.0.0/16 SERVICE_RANGE=10.0.0.0/24 CLUSTER_DNS=10.0.0.10
HEALTHCHECK --interval=3s --timeout=60s --start-period=10m --retries=20 CMD ["worker", "health"]
ENTRYPOINT ["catatonit", "--", "worker"]
CMD ["join"]

FROM ${JARNETES_IMAGE:-built}-worker
