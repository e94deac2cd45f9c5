# A second kube-apiserver beside that of 02-control-plane, on the same etcd and with the same
# certificates. On the network it is kube-apiserver, too: controller-manager and scheduler reach the
# one when the other stops. The host's port 6444 is its port.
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

services:
  kube-apiserver-1:
    <<: *jarnetes
    container_name: kube-apiserver-1
    entrypoint: /usr/local/bin/kube-apiserver
    networks:
      etcd:
        aliases: [kube-apiserver]
    command:
      - --bind-address=0.0.0.0
      - --client-ca-file=/var/lib/kubernetes/ca.crt
      - --etcd-servers=http://etcd-1:2379,http://etcd-2:2379,http://etcd-3:2379
      - --encryption-provider-config=/var/lib/kubernetes/encryption-config.yaml
      - --kubelet-certificate-authority=/var/lib/kubernetes/ca.crt
      - --kubelet-client-key=/var/lib/kubernetes/kube-api-server.key
      - --kubelet-client-certificate=/var/lib/kubernetes/kube-api-server.crt
      - --service-account-key-file=/var/lib/kubernetes/service-accounts.crt
      - --service-account-signing-key-file=/var/lib/kubernetes/service-accounts.key
      - --service-account-issuer=https://kube-apiserver:6443
      - --service-cluster-ip-range=10.0.0.0/24
      - --service-node-port-range=30000-32767
      - --storage-media-type=application/json
      - --tls-cert-file=/var/lib/kubernetes/kube-api-server.crt
      - --tls-private-key-file=/var/lib/kubernetes/kube-api-server.key
    volumes:
      - ${CERTS:-../02-control-plane/certs}:/var/lib/kubernetes:ro
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${APISERVER_1_PORT:-6444}:6443

  # Provides the image if there is none, and says what to type when the lab is ready.
  guide:
    <<: *jarnetes
    build:
      context: ../..
      args: [JARNETES_BASE, JARNETES_IMAGE, JARNETES_KUBECTL]
      network: ${JARNETES_BUILD_NETWORK:-}
    entrypoint: [/opt/lab/guide, "kube-apiserver-1:6443"]
    environment:
      NEXT: |
        kubectl --server=https://127.0.0.1:6444 get endpointslices
      NEEDS: The labs 01-etcd-cluster and 02-control-plane have to run.

  # docker compose run --rm tools
  tools:
    <<: *jarnetes
    profiles: [tools]
    entrypoint: /opt/lab/tools
    # It prints the console's token.
    logging: {driver: none}
    environment:
      ETCDCTL_ENDPOINTS: http://127.0.0.1:2379,http://127.0.0.1:2380,http://127.0.0.1:2381
      KUBECONFIG: /certs/admin.kubeconfig
    volumes:
      - .:/lab
      - ${CERTS:-../02-control-plane/certs}:/certs
      - ${DOCKER_SOCKET:-/var/run/docker.sock}:/run/docker.sock
