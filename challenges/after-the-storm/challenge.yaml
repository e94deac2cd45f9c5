topic: etcd
level: 3
cluster: {members: 3}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - snapshot: files/last-week.db
  - apply: later.yaml
  - lose-data: etcd-1
  - lose-data: etcd-3
goals:
  - text: The cluster accepts changes.
    zh-TW: Cluster 可以寫入。
    checks:
      - writable: {}
  - text: etcd has at least three members, and all of its members are healthy and vote.
    zh-TW: etcd 至少有三個 member，而且每個 member 都健康、都有投票權。
    checks:
      - members: {at-least: 3}
  - text: No order is lost, and each has its original UID.
    zh-TW: 沒有遺失任何訂單，而且每一筆的 UID 都和原本一樣。
    checks:
      - kept: {object: configmap/order-1, namespace: shop}
      - unchanged: {object: configmap/order-1, namespace: shop, paths: [.data]}
      - kept: {object: configmap/order-2, namespace: shop}
      - unchanged: {object: configmap/order-2, namespace: shop, paths: [.data]}
  - text: The Deployment web in shop has its old image, and two ready Pods.
    zh-TW: shop 裡的 Deployment web 使用原本的 image，而且有兩個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
      - unchanged: {object: deployment/web, namespace: shop, paths: [..image]}
