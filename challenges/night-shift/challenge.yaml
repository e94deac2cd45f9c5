topic: etcd
level: 2
cluster: {members: 3}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - corrupt-data: etcd-2
goals:
  - text: The cluster's storage is at full strength, and would survive the loss of any one machine.
    zh-TW: Cluster 的儲存系統完全恢復，不論少了哪一台機器都能繼續運作。
    checks:
      - members: {at-least: 3}
  - text: The cluster accepts changes.
    zh-TW: Cluster 可以寫入。
    checks:
      - writable: {}
  - text: In shop, the ConfigMap orders and the Deployment web are untouched, and web has two ready Pods.
    zh-TW: shop 裡的 ConfigMap orders 和 Deployment web 原封不動，而且 web 有兩個就緒的 Pod。
    checks:
      - kept: {object: configmap/orders, namespace: shop}
      - unchanged: {object: configmap/orders, namespace: shop, paths: [.data]}
      - kept: {object: deployment/web, namespace: shop}
      - unchanged: {object: deployment/web, namespace: shop, paths: [..image]}
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
