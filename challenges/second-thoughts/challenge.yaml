topic: etcd
level: 2
cluster:
  members: 1
  flags:
    # The history must still be there when the student comes back on another day.
    kube-apiserver: {etcd-compaction-interval: 0s}
setup:
  - apply: shop.yaml
  - patch:
      object: configmap/payment
      namespace: shop
      merge: {data: {account: "${random:current}"}}
  - patch:
      object: configmap/payment
      namespace: shop
      merge: {data: {account: test, mode: sandbox}}
  - patch:
      object: configmap/payment
      namespace: shop
      merge: {data: {timeout: 45s}}
goals:
  - text: The ConfigMap payment has the account and the mode that it had just before the mistake.
    zh-TW: ConfigMap payment 的 account 和 mode 是出錯前一刻的值。
    checks:
      - field: {object: configmap/payment, namespace: shop, path: .data.account, equals: "${random:current}"}
      - field: {object: configmap/payment, namespace: shop, path: .data.mode, equals: live}
  - text: The later change of its timeout is kept.
    zh-TW: 之後對 timeout 做的修改還在。
    checks:
      - field: {object: configmap/payment, namespace: shop, path: .data.timeout, equals: 45s}
