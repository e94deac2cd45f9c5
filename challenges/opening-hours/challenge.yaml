topic: workloads
level: 1
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - wait: {ready: {object: deployment/mailer, namespace: shop}}
goals:
  - text: The Service web leads to both Pods of the Deployment web on port 80, and to no others.
    zh-TW: Service web 會把流量送到 Deployment web 兩個 Pod 的 port 80，而且不會送到其他 Pod。
    checks:
      - ready: {object: service/web, namespace: shop, replicas: 2}
      - field:
          object: endpoints/web
          namespace: shop
          path: .subsets[*].addresses[*].targetRef.name
          matches: '^web-\S+( web-\S+)+$'
      - field: {object: endpoints/web, namespace: shop, path: ..port, matches: '\b80\b'}
  - text: The Service will also find the Pods that replace them.
    zh-TW: 這些 Pod 換新之後，Service 也找得到新的 Pod。
    checks:
      - ready: {object: service/web, namespace: shop}
      - field: {object: service/web, namespace: shop, path: .spec.selector.*, matches: .}
      # Either side may change, but labels that were put on the Pods by hand don't last.
      - any:
          - not:
              field: {object: service/web, namespace: shop, path: .spec.selector.app, equals: website}
          - field:
              object: deployment/web
              namespace: shop
              path: .spec.template.metadata.labels.app
              equals: website
  - text: The Deployment web still has two ready Pods, and mailer has one.
    zh-TW: Deployment web 仍然有兩個就緒的 Pod，mailer 有一個。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
      - ready: {object: deployment/mailer, namespace: shop}
