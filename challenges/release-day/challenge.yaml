topic: workloads
level: 1
cluster:
  members: 1
  flags:
    # The Pod's events must still be there when the student comes back on another day.
    kube-apiserver: {event-ttl: 8760h}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 3}}
  - patch:
      object: deployment/web
      namespace: shop
      merge:
        spec:
          template:
            spec:
              containers: [{name: web, image: "shop/web:404"}]
  - wait: {count: {resource: pods, namespace: shop, equals: 4}}
goals:
  - text: The Deployment web has finished its rollout, and has three ready Pods.
    zh-TW: Deployment web 已完成 rollout，而且有三個就緒的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 3}
  - text: They run build 440 of the shop.
    zh-TW: 這些 Pod 執行的是商店的 build 440。
    checks:
      - ready: {object: deployment/web, namespace: shop}
      - field:
          object: deployment/web
          namespace: shop
          path: .spec.template.spec.containers[*].image
          equals: shop/web:440
