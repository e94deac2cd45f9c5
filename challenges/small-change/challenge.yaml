topic: control-plane
level: 1
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop}}
  - flag: {component: kube-controller-manager, set: {terminated-pod-gc-treshold: "100"}}
  - patch: {object: deployment/web, namespace: shop, merge: {spec: {replicas: 3}}}
goals:
  - text: The Deployment web has three ready Pods.
    zh-TW: Deployment web 有三個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 3}
  - text: All components of the control plane work.
    zh-TW: Control plane 的所有元件都正常運作。
    checks:
      - running: kube-apiserver
      - running: kube-controller-manager
      - running: kube-scheduler
