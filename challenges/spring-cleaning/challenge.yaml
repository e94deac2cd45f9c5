topic: etcd
level: 3
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - delete: {object: namespace/shop}
  - wait: {absent: {object: namespace/shop}}
  - apply: billing.yaml
  - compact: {}
goals:
  - text: The ConfigMap orders and the Secret db are back in shop, with their old contents.
    zh-TW: ConfigMap orders 和 Secret db 回到 shop 裡，內容和原本一樣。
    checks:
      - unchanged: {object: configmap/orders, namespace: shop, paths: [.data]}
      - unchanged: {object: secret/db, namespace: shop, paths: [.data]}
  - text: The Deployment web in shop has its old image, and two ready Pods.
    zh-TW: shop 裡的 Deployment web 使用原本的 image，而且有兩個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
      - unchanged: {object: deployment/web, namespace: shop, paths: [..image]}
  - text: The ConfigMap invoices in billing is untouched.
    zh-TW: billing 裡的 ConfigMap invoices 原封不動。
    checks:
      - kept: {object: configmap/invoices, namespace: billing}
      - unchanged: {object: configmap/invoices, namespace: billing, paths: [.data]}
