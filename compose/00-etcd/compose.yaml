# One member of etcd, as in the workshop's first lab. Its data lie in the folder etcd0.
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

services:
  etcd-0:
    <<: *jarnetes
    container_name: etcd-0
    entrypoint: /usr/local/bin/etcd
    networks:
      etcd:
        aliases: [etcd-1]
    command:
      - --name=etcd-1
      - --initial-advertise-peer-urls=http://etcd-1:2380
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://etcd-1:2379
      - --initial-cluster=etcd-1=http://etcd-1:2380
      - --initial-cluster-state=new
      - --data-dir=/etcd_data
      - --initial-cluster-token=mys3cr3ttok3n
    volumes:
      - ./etcd0:/etcd_data
      - etcd0:/volume
      - .:/lab:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_0_PORT:-2379}:2379

  # Provides the image if there is none, and says what to type when the lab is ready. It also serves
  # the console.
  guide:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    entrypoint: [/opt/lab/guide, "etcd-1:2379"]
    labels: [io.jarnetes.console]
    ports:
      # The console; never on LAB_ADDRESS. Without CONSOLE_PORT, Docker chooses a free port.
      - 127.0.0.1:${CONSOLE_PORT:-}:7380
    environment:
      CONSOLE: ${CONSOLE:-on}
      ETCDCTL_ENDPOINTS: http://etcd-1:2379
      NEXT: |
        etcdctl put foo "Hello World"
        etcdctl get foo

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      ETCDCTL_ENDPOINTS: http://127.0.0.1:2379
    volumes:
      - .:/lab
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

# When one of these is removed, the next start moves its member's data into the folder snapshots.
volumes:
  etcd0:
    name: etcd0
