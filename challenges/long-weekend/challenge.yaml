topic: etcd
level: 3
cluster: {members: 3}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - lose-data: etcd-3
  - flag: {component: etcd-2, set: {peer-trusted-ca-file: "${dir}/pki/ca.crt"}}
goals:
  - text: The cluster accepts changes.
    zh-TW: Cluster 可以寫入。
    checks:
      - writable: {}
  - text: etcd has at least three members, and all of its members are healthy and vote.
    zh-TW: etcd 至少有三個 member，而且每個 member 都健康、都有投票權。
    checks:
      - members: {at-least: 3}
  - text: In shop, the ConfigMap orders and the Deployment web are untouched, and web has two ready Pods.
    zh-TW: shop 裡的 ConfigMap orders 和 Deployment web 原封不動，而且 web 有兩個就緒的 Pod。
    checks:
      - kept: {object: configmap/orders, namespace: shop}
      - unchanged: {object: configmap/orders, namespace: shop, paths: [.data]}
      - kept: {object: deployment/web, namespace: shop}
      - unchanged: {object: deployment/web, namespace: shop, paths: [..image]}
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
