topic: etcd
level: 2
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - give: checklist.txt
  - enable-auth: {root-password: "${random:password}"}
goals:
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
