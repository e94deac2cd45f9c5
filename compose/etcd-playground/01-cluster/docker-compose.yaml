# Three members of etcd; their data lie in the folders etcd1, etcd2 and etcd3. The host's ports 2379,
# 2380 and 2381 are the client ports of etcd-1, -2, -3.
#
# A member that was removed from the cluster and added again doesn't come back with `docker start`:
# --initial-cluster-state=new makes it take its old ID, which the others refuse. Move its data aside,
# and start it with `member join 3` or `CLUSTER_STATE=existing docker compose up -d etcd-3`.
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

x-member: &member
  <<: *jarnetes
  entrypoint: /usr/local/bin/etcd

services:
  etcd-1:
    <<: *member
    container_name: etcd-1
    command:
      - --name=etcd-1
      - --initial-advertise-peer-urls=http://etcd-1:2380
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://etcd-1:2379
      - --heartbeat-interval=250
      - --election-timeout=1250
      - --initial-cluster=etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
      - --initial-cluster-state=${CLUSTER_STATE:-new}
      - --data-dir=/etcd_data
      - --initial-cluster-token=mys3cr3ttok3n
    volumes:
      - ./etcd1:/etcd_data
      - etcd1:/volume
      - .:/lab:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_1_PORT:-2379}:2379

  etcd-2:
    <<: *member
    container_name: etcd-2
    command:
      - --name=etcd-2
      - --initial-advertise-peer-urls=http://etcd-2:2380
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://etcd-2:2379
      - --heartbeat-interval=250
      - --election-timeout=1250
      - --initial-cluster=etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
      - --initial-cluster-state=${CLUSTER_STATE:-new}
      - --data-dir=/etcd_data
      - --initial-cluster-token=mys3cr3ttok3n
    volumes:
      - ./etcd2:/etcd_data
      - etcd2:/volume
      - .:/lab:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_2_PORT:-2380}:2379

  etcd-3:
    <<: *member
    container_name: etcd-3
    command:
      - --name=etcd-3
      - --initial-advertise-peer-urls=http://etcd-3:2380
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://etcd-3:2379
      - --heartbeat-interval=250
      - --election-timeout=1250
      - --initial-cluster=etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
      - --initial-cluster-state=${CLUSTER_STATE:-new}
      - --data-dir=/etcd_data
      - --initial-cluster-token=mys3cr3ttok3n
    volumes:
      - ./etcd3:/etcd_data
      - etcd3:/volume
      - .:/lab:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_3_PORT:-2381}:2379

  # Provides the image if there is none, and says what to type when the lab is ready. It also serves
  # the console.
  guide:
    <<: *jarnetes
    build:
      context: ../../..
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
        etcdctl member list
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

# When one of these is removed, the next start moves its member's data into the folder snapshots.
volumes:
  etcd1:
    name: etcd1
  etcd2:
    name: etcd2
  etcd3:
    name: etcd3
