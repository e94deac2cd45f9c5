# What hack/conformance lays over compose/09-workers: one etcd member, no published ports, and a
# container for the suite. Docker would pass unknown names on to the host's resolver, so each
# container names its own loopback instead.
services:
  network:
    dns: 127.0.0.1
    ports: !reset []
  worker-1:
    dns: 127.0.0.1
    ports: !reset []
  worker-2:
    dns: 127.0.0.1

  control-plane:
    image: ${CONTROL_PLANE}
    command:
      - up
      - --members=1
      - --external-workers=worker-1,worker-2
      - --advertise-address=control-plane
      - --bind-address=0.0.0.0
      - --data-dir=/data/jarnetes-data

  suite:
    image: jarnetes-worker
    pull_policy: never
    network_mode: service:network
    entrypoint: [catatonit, -P]
    stop_signal: SIGTERM
    healthcheck:
      test: [CMD, "true"]
    environment:
      KUBECONFIG: /lab/jarnetes-data/pki/admin.kubeconfig
    volumes:
      - .:/lab:ro
