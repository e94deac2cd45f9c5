topic: control-plane
level: 3
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - apply: insights.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - wait:
      field:
        object: apiservice/v1.insights.example.com
        path: .status.conditions[*].reason
        equals: ServiceNotFound
  - delete: {object: namespace/insights}
goals:
  - text: The namespace insights is gone.
    zh-TW: Namespace insights 已經消失。
    checks:
      - absent: {object: namespace/insights}
  - text: Nothing of the product is left in the cluster, not even in etcd.
    zh-TW: Cluster 裡沒有留下這套產品的任何東西，etcd 裡也沒有。
    checks:
      # The namespace comes first, so that the reason doesn't name the causes.
      - absent: {object: namespace/insights}
      - absent: {object: configmap/dashboards, namespace: insights}
      - absent: {object: apiservice/v1.insights.example.com}
  - text: The Deployment web in shop still has two ready Pods.
    zh-TW: shop 裡的 Deployment web 仍然有兩個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
