# Two more members for the cluster of 01-etcd-cluster, which has to run. Each is announced to the
# cluster first; etcdctl prints the settings that the flags below repeat. The host's ports 2382 and
# 2383 are their client ports.
#   etcdctl member add etcd-4 --peer-urls=http://etcd-4:2380
#   etcdctl member add etcd-5 --peer-urls=http://etcd-5:2380
#   docker compose up
networks:
  etcd:
    name: etcd
    external: true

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
  etcd-4:
    <<: *member
    container_name: etcd-4
    command:
      - --name=etcd-4
      - --initial-advertise-peer-urls=http://etcd-4:2380
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://etcd-4:2379
      - --heartbeat-interval=250
      - --election-timeout=1250
      - --initial-cluster=etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380,etcd-4=http://etcd-4:2380,etcd-5=http://etcd-5:2380
      - --initial-cluster-state=existing
      - --data-dir=/etcd_data
    volumes:
      - ./etcd4:/etcd_data
      - etcd4:/volume
      - .:/lab:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_4_PORT:-2382}:2379

  etcd-5:
    <<: *member
    container_name: etcd-5
    command:
      - --name=etcd-5
      - --initial-advertise-peer-urls=http://etcd-5:2380
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://etcd-5:2379
      - --heartbeat-interval=250
      - --election-timeout=1250
      - --initial-cluster=etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380,etcd-4=http://etcd-4:2380,etcd-5=http://etcd-5:2380
      - --initial-cluster-state=existing
      - --data-dir=/etcd_data
    volumes:
      - ./etcd5:/etcd_data
      - etcd5:/volume
      - .:/lab:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_5_PORT:-2383}:2379

  # Provides the image if there is none, and says what to type when the lab is ready.
  guide:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    entrypoint: [/opt/lab/guide, "etcd-4:2379", "etcd-5:2379"]
    environment:
      NEXT: |
        etcdctl member list
      NEEDS: Both members have to be announced before they start; see the top of compose.yaml.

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
  etcd4:
  etcd5:
