topic: etcd
level: 2
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - snapshot: files/backup-1400.db
  - apply: later.yaml
  - snapshot: files/backup-1500.db
  - delete: {object: configmap/order-1, namespace: shop}
  - compact: {}
  - snapshot: files/backup-1600.db
  - delete: {object: configmap/order-2, namespace: shop}
  - delete: {object: configmap/order-3, namespace: shop}
  - delete: {object: deployment/web, namespace: shop}
  - compact: {}
  - snapshot: files/backup-1700.db
goals:
  - text: All orders are back, with their contents and their original UIDs.
    zh-TW: 所有訂單都回來了，內容和 UID 都和原本一樣。
    checks:
      - kept: {object: configmap/order-1, namespace: shop}
      - unchanged: {object: configmap/order-1, namespace: shop, paths: [.data]}
      - kept: {object: configmap/order-2, namespace: shop}
      - unchanged: {object: configmap/order-2, namespace: shop, paths: [.data]}
      - kept: {object: configmap/order-3, namespace: shop}
      - unchanged: {object: configmap/order-3, namespace: shop, paths: [.data]}
  - text: The Deployment web in shop has its old image, and two ready Pods.
    zh-TW: shop 裡的 Deployment web 使用原本的 image，而且有兩個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
      - unchanged: {object: deployment/web, namespace: shop, paths: [..image]}
  - text: The cluster accepts changes.
    zh-TW: Cluster 可以寫入。
    checks:
      - writable: {}
