topic: etcd
level: 1
cluster: {members: 3}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - add-member: {}
goals:
  - text: etcd has at least three members, and all of its members are healthy and vote.
    zh-TW: etcd 至少有三個 member，而且每個 member 都健康、都有投票權。
    checks:
      - members: {at-least: 3}
  - text: The cluster accepts changes.
    zh-TW: Cluster 可以寫入。
    checks:
      - writable: {}
  - text: In shop, the ConfigMap orders is untouched, and the Deployment web has two ready Pods.
    zh-TW: shop 裡的 ConfigMap orders 原封不動，Deployment web 有兩個就緒的 Pod。
    checks:
      - kept: {object: configmap/orders, namespace: shop}
      - unchanged: {object: configmap/orders, namespace: shop, paths: [.data]}
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
