topic: etcd
level: 2
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - put: {key: /registry/deployments/shop/web-replicas, value: "five, please"}
  - put: {key: /registry/deployments/test/hello, value: world}
goals:
  - text: The Deployments of all namespaces can be listed.
    zh-TW: 可以列出所有 namespace 的 Deployment。
    checks:
      - count: {resource: deployments, at-least: 0}
  - text: The Deployment web in shop is still the same object, and has two ready Pods.
    zh-TW: shop 裡的 Deployment web 還是原本那個物件，而且有兩個就緒的 Pod。
    checks:
      - kept: {object: deployment/web, namespace: shop}
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
