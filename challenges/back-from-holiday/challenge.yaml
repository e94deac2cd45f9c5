topic: control-plane
level: 2
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - expire: pki/kube-api-server.crt
goals:
  - text: Your colleagues can connect with the kubeconfigs that they already have.
    zh-TW: 同事用手上現有的 kubeconfig 就能連線。
    checks:
      - exists: {object: namespace/kube-system}
      - certificate: pki/kube-api-server.crt
  - text: All components of the control plane work.
    zh-TW: Control plane 的所有元件都正常運作。
    checks:
      - running: kube-apiserver
      - running: kube-controller-manager
      - running: kube-scheduler
  - text: The Deployment web in shop still has two ready Pods.
    zh-TW: shop 裡的 Deployment web 仍然有兩個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
