# kube-apiserver, kube-controller-manager and kube-scheduler on the etcd of 01-cluster. The folder of
# each is /var/lib/kubernetes in its container. certs/generate.sh fills them, and so does the first
# start; docker-compose.override.yaml shows how. kubectl on the host needs
# --kubeconfig=certs/admin.kubeconfig.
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
  kube-apiserver:
    <<: *jarnetes
    container_name: kube-apiserver
    entrypoint: /usr/local/bin/kube-apiserver
    networks:
      etcd:
        # 04-second-apiserver shares the usual name. This one reaches only the first server.
        aliases: [kube-apiserver-0]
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
      - ./apiserver:/var/lib/kubernetes
    ports:
      - ${LAB_ADDRESS:-127.0.0.1}:${APISERVER_PORT:-6443}:6443

  kube-controller-manager:
    <<: *jarnetes
    container_name: kube-controller-manager
    entrypoint: /usr/local/bin/kube-controller-manager
    command:
      - --cluster-cidr=10.200.0.0/16
      - --cluster-name=kubernetes
      - --cluster-signing-cert-file=/var/lib/kubernetes/ca.crt
      - --cluster-signing-key-file=/var/lib/kubernetes/ca.key
      - --kubeconfig=/var/lib/kubernetes/kube-controller-manager.kubeconfig
      - --root-ca-file=/var/lib/kubernetes/ca.crt
      - --service-account-private-key-file=/var/lib/kubernetes/service-accounts.key
      - --service-cluster-ip-range=10.0.0.0/24
      - --use-service-account-credentials=true
    volumes:
      - ./controller-manager:/var/lib/kubernetes

  kube-scheduler:
    <<: *jarnetes
    container_name: kube-scheduler
    entrypoint: /usr/local/bin/kube-scheduler
    command:
      - --config=/var/lib/kubernetes/kube-scheduler.yaml
    volumes:
      - ./scheduler:/var/lib/kubernetes

  kubectl:
    <<: *jarnetes
    container_name: kubectl
    # The link keeps kubectl's lock file out of the shared folder, as in the tools shell.
    entrypoint: [sh, -c, "ln -sf /.kube/config $$KUBECONFIG && exec sleep 86400"]
    environment:
      KUBECONFIG: /tmp/kubeconfig
    # As process 1, sleep ignores the usual signal.
    stop_signal: SIGKILL
    volumes:
      - ./kubectl:/.kube
