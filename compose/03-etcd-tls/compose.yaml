# Three members of etcd that speak TLS to clients and to each other, and ask both for a certificate.
# Names, ports and folders are those of 01-etcd-cluster. The first start fills the folder certs; the
# service `tools` shows the variables that etcdctl needs.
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
  depends_on:
    certs: {condition: service_completed_successfully}

services:
  # Creates the certificates and keys that are missing.
  certs:
    <<: *jarnetes
    command: [pki, init, --out, /certs]
    volumes:
      - ${CERTS:-./certs}:/certs
      - .:/lab:ro

  etcd-1:
    <<: *member
    container_name: etcd-1
    command:
      - --name=etcd-1
      - --initial-advertise-peer-urls=https://etcd-1:2380
      - --listen-peer-urls=https://0.0.0.0:2380
      - --listen-client-urls=https://0.0.0.0:2379
      - --advertise-client-urls=https://etcd-1:2379
      - --heartbeat-interval=250
      - --election-timeout=1250
      - --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      - --initial-cluster-state=new
      - --data-dir=/etcd_data
      - --initial-cluster-token=mys3cr3ttok3n
      - --client-cert-auth
      - --trusted-ca-file=/certs/etcd/ca.crt
      - --cert-file=/certs/etcd/server.crt
      - --key-file=/certs/etcd/server.key
      - --peer-client-cert-auth
      - --peer-trusted-ca-file=/certs/etcd/ca.crt
      - --peer-cert-file=/certs/etcd/peer.crt
      - --peer-key-file=/certs/etcd/peer.key
    volumes:
      - ./etcd1:/etcd_data
      - etcd1:/volume
      - .:/lab:ro
      - ${CERTS:-./certs}:/certs:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_1_PORT:-2379}:2379

  etcd-2:
    <<: *member
    container_name: etcd-2
    command:
      - --name=etcd-2
      - --initial-advertise-peer-urls=https://etcd-2:2380
      - --listen-peer-urls=https://0.0.0.0:2380
      - --listen-client-urls=https://0.0.0.0:2379
      - --advertise-client-urls=https://etcd-2:2379
      - --heartbeat-interval=250
      - --election-timeout=1250
      - --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      - --initial-cluster-state=new
      - --data-dir=/etcd_data
      - --initial-cluster-token=mys3cr3ttok3n
      - --client-cert-auth
      - --trusted-ca-file=/certs/etcd/ca.crt
      - --cert-file=/certs/etcd/server.crt
      - --key-file=/certs/etcd/server.key
      - --peer-client-cert-auth
      - --peer-trusted-ca-file=/certs/etcd/ca.crt
      - --peer-cert-file=/certs/etcd/peer.crt
      - --peer-key-file=/certs/etcd/peer.key
    volumes:
      - ./etcd2:/etcd_data
      - etcd2:/volume
      - .:/lab:ro
      - ${CERTS:-./certs}:/certs:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_2_PORT:-2380}:2379

  etcd-3:
    <<: *member
    container_name: etcd-3
    command:
      - --name=etcd-3
      - --initial-advertise-peer-urls=https://etcd-3:2380
      - --listen-peer-urls=https://0.0.0.0:2380
      - --listen-client-urls=https://0.0.0.0:2379
      - --advertise-client-urls=https://etcd-3:2379
      - --heartbeat-interval=250
      - --election-timeout=1250
      - --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      - --initial-cluster-state=new
      - --data-dir=/etcd_data
      - --initial-cluster-token=mys3cr3ttok3n
      - --client-cert-auth
      - --trusted-ca-file=/certs/etcd/ca.crt
      - --cert-file=/certs/etcd/server.crt
      - --key-file=/certs/etcd/server.key
      - --peer-client-cert-auth
      - --peer-trusted-ca-file=/certs/etcd/ca.crt
      - --peer-cert-file=/certs/etcd/peer.crt
      - --peer-key-file=/certs/etcd/peer.key
    volumes:
      - ./etcd3:/etcd_data
      - etcd3:/volume
      - .:/lab:ro
      - ${CERTS:-./certs}:/certs:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${ETCD_3_PORT:-2381}:2379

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
    depends_on:
      certs: {condition: service_completed_successfully}
    volumes:
      - ${CERTS:-./certs}:/certs:ro
    environment:
      CONSOLE: ${CONSOLE:-on}
      ETCDCTL_ENDPOINTS: https://etcd-1:2379,https://etcd-2:2379,https://etcd-3:2379
      ETCDCTL_CACERT: /certs/etcd/ca.crt
      ETCDCTL_CERT: /certs/etcd/healthcheck-client.crt
      ETCDCTL_KEY: /certs/etcd/healthcheck-client.key
      NEXT: |
        etcdctl endpoint health
        env | grep ETCDCTL

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      ETCDCTL_ENDPOINTS: https://127.0.0.1:2379,https://127.0.0.1:2380,https://127.0.0.1:2381
      ETCDCTL_CACERT: /certs/etcd/ca.crt
      ETCDCTL_CERT: /certs/etcd/healthcheck-client.crt
      ETCDCTL_KEY: /certs/etcd/healthcheck-client.key
    volumes:
      - .:/lab
      - ${CERTS:-./certs}:/certs:ro
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock

# When one of these is removed, the next start moves its member's data into the folder snapshots.
volumes:
  etcd1:
  etcd2:
  etcd3:
