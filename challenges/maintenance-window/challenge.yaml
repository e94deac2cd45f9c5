topic: control-plane
level: 3
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop}}
  - flag:
      component: kube-controller-manager
      set: {kubeconfig: "${dir}/pki/kube-proxy.kubeconfig"}
  - patch: {object: deployment/web, namespace: shop, merge: {spec: {replicas: 3}}}
  - flag:
      component: kube-apiserver
      set: {etcd-servers: "${peer-url:etcd-1}"}
goals:
  - text: kubectl can read and write again.
    zh-TW: kubectl 又可以讀寫了。
    checks:
      - running: kube-apiserver
      - writable: {}
  - text: The Deployment web has three ready Pods, and the whole control plane works.
    zh-TW: Deployment web 有三個就緒的 Pod，而且整個 control plane 都正常運作。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 3}
      - running: kube-controller-manager
      - running: kube-scheduler
  - text: The components do their work as the same users as before, with no more permissions.
    zh-TW: 各元件以原本的身分正常工作，權限也沒有變大。
    checks:
      - no-new-permissions: {}
      # RBAC isn't the only way to allow a request.
      - cannot: {user: "system:kube-proxy", verb: list, resource: secrets}
      # The Pods come first, so that the reason doesn't name the second cause.
      - ready: {object: deployment/web, namespace: shop, replicas: 3}
      - certificate: pki/kube-controller-manager.crt
