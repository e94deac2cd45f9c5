# The image `jarnetes`, compiled from the sources: our programs with a Java runtime of their own, and
# the tools that the lessons use. All but kubectl come from Debian, for the architecture of the base
# image. docs/guide/docker.md says how to use it.
#
# Docker's classic builder and Podman must build it too, so it has no --mount, SHELL or heredoc.
ARG JARNETES_BASE=debian:trixie-slim
# A prebuilt image, which the last stage takes instead of building one.
ARG JARNETES_IMAGE

FROM ${JARNETES_BASE} AS jdk
# BuildKit skips this stage for a prebuilt image. The classic builder would go on to build everything.
ARG JARNETES_IMAGE
RUN [ -z "$JARNETES_IMAGE" ] || { echo "Run 'docker pull $JARNETES_IMAGE', and start the lab without --build." >&2; exit 1; }
# The JDK's package needs the folder of manual pages, which slim images lack.
RUN mkdir -p /usr/share/man/man1 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      openjdk-25-jdk-headless maven

# A checkout on Windows may have CRLF and no executable bits. This stage mends both, and the others
# take their files from here, so each is built again only if its own files have changed.
FROM ${JARNETES_BASE} AS sources
COPY . /src
RUN cd /src && grep -rlIZ "$(printf '\r')" . | xargs -0 -r sed -i 's/\r$//' \
 && find . -type f -exec chmod a-x {} + \
 && chmod -R u=rwX,go=rX . && chmod -R a+x hack compose/image docs/labs/member \
 && mv compose/image /lab && mv docs/labs/member /lab/ \
 && mkdir -p build-settings && mv build-settings /settings && bash hack/lib/image/authorities /settings /authorities
# The commit stays out of the build, which would otherwise run again for every one.
RUN cd /src && bash hack/lib/image/commit > /lab/commit && rm -rf .git

FROM jdk AS build
COPY --from=sources /authorities /usr/local/share/ca-certificates
RUN update-ca-certificates
COPY --from=sources /settings /settings
COPY --from=sources /src /src
WORKDIR /src
RUN mkdir -p ~/.m2 && bash hack/lib/image/maven-settings /settings > ~/.m2/settings.xml \
 && bash -euo pipefail -c 'top=/src; . hack/lib/java; . hack/lib/build; need_java; build_jar'
# etcd and kube-apiserver use the start-up cache of `up`. With their own, caches would be most of the image.
RUN bash -euo pipefail -c \
      'top=/src; . hack/lib/java; . hack/lib/build; . hack/lib/bundle; need_java; bundle /opt/jarnetes up etcdctl version'

FROM ${JARNETES_BASE} AS built
# The package ca-certificates picks these up.
COPY --from=sources /authorities /usr/local/share/ca-certificates
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      bash-completion ca-certificates curl docker-cli jq less nano openssl procps socat vim-tiny \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/*
COPY --from=sources /lab/install-kubectl /opt/lab/
ARG JARNETES_KUBECTL
RUN /opt/lab/install-kubectl
COPY --from=build /opt/jarnetes /opt/jarnetes
COPY --from=sources /lab /opt/lab
# A member without a volume writes to one of these folders, whichever user it runs as.
RUN for program in /opt/jarnetes/bin/*; do ln -s /opt/lab/start "/usr/local/bin/${program##*/}"; done \
 && ln -s /opt/lab/helm /opt/lab/member /usr/bin/kubectl /usr/local/bin/ && ln -s /opt/lab/health /opt/lab/start /opt/ \
 && ln -s /usr/bin/kubectl /usr/local/bin/k && ln -s /usr/bin/vi /usr/local/bin/vim \
 && mkdir -p -m 1777 /data /etcd-data /etcd_data /var/lib/etcd && mkdir /var/lib/kubernetes
WORKDIR /data
# The limits are for a busy laptop: a program has ten minutes to start, and must then fail for a
# minute before it counts as unhealthy.
HEALTHCHECK --interval=3s --timeout=60s --start-period=10m --retries=20 CMD ["/opt/lab/health"]
ENTRYPOINT ["/usr/local/bin/jarnetes"]
CMD ["--help"]

# The labs pull through this stage. If Compose pulled, it would also ask Docker Hub for `jarnetes`,
# and would compile whenever a pull fails.
FROM ${JARNETES_IMAGE:-built}
