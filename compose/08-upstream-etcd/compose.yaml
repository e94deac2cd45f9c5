# Upstream's etcd instead of ours: the cluster of 01-etcd-cluster by the same flags. 02-control-plane
# runs on it as on ours. Its image runs as root, so its data lie in volumes: you couldn't delete what
# it writes into a folder.
networks:
  etcd:
    name: etcd

x-jarnetes: &jarnetes
  image: ${JARNETES_IMAGE:-jarnetes}
  pull_policy: never
  # SELinux would deny the mounted folders and the socket.
  security_opt: [label=disable]
  logging:
    driver: json-file
    options: {max-size: 20m, max-file: "2"}
  networks: [etcd]

x-upstream: &upstream
  image: quay.io/coreos/etcd:v3.5.15
  pull_policy: if_not_present

services:
  etcd-1:
    <<: *upstream
    extends:
      file: ../01-etcd-cluster/compose.yaml
      service: etcd-1
    volumes:
      - etcd1:/etcd_data

  etcd-2:
    <<: *upstream
    extends:
      file: ../01-etcd-cluster/compose.yaml
      service: etcd-2
    volumes:
      - etcd2:/etcd_data

  etcd-3:
    <<: *upstream
    extends:
      file: ../01-etcd-cluster/compose.yaml
      service: etcd-3
    volumes:
      - etcd3:/etcd_data

  # Provides the image if there is none, and says what to type when the lab is ready. It also serves
  # the console.
  guide:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    entrypoint: [/opt/lab/guide, "etcd-1:2379", "etcd-2:2379", "etcd-3:2379"]
    labels: [io.jarnetes.console]
    ports:
      # The console; never on LAB_ADDRESS. Without CONSOLE_PORT, Docker chooses a free port.
      - 127.0.0.1:${CONSOLE_PORT:-}:7380
    environment:
      CONSOLE: ${CONSOLE:-on}
      ETCDCTL_ENDPOINTS: http://etcd-1:2379,http://etcd-2:2379,http://etcd-3:2379
      NEXT: |
        etcdctl endpoint status -w table

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      ETCDCTL_ENDPOINTS: http://127.0.0.1:2379,http://127.0.0.1:2380,http://127.0.0.1:2381
    volumes:
      - .:/lab
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

volumes:
  etcd1:
    name: upstream-etcd1
  etcd2:
    name: upstream-etcd2
  etcd3:
    name: upstream-etcd3
