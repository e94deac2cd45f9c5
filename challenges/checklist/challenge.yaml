topic: etcd
level: 2
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - give: checklist.txt
  - enable-auth: {root-password: "${random:password}"}
goals:
  - text: The cluster accepts changes, including those that the control plane makes for itself.
    zh-TW: Cluster 可以寫入，control plane 自己需要的寫入也不例外。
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
