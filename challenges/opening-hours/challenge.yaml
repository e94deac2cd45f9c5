topic: workloads
level: 1
cluster: {members: 1}
setup:
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop, replicas: 2}}
  - wait: {ready: {object: deployment/mailer, namespace: shop}}
goals:
  - text: Port 80 of the Service web leads to both Pods of the Deployment web on port 80, and to no others.
    zh-TW: Service web 會把 port 80 的流量送到 Deployment web 兩個 Pod 的 port 80，而且不會送到其他 Pod。
    checks:
      - ready: {object: service/web, namespace: shop, replicas: 2}
      - field:
          object: endpoints/web
          namespace: shop
          path: .subsets[*].addresses[*].targetRef.name
          matches: '^web-\S+( web-\S+)+$'
      - field: {object: endpoints/web, namespace: shop, path: ..port, matches: '\b80\b'}
      - field: {object: service/web, namespace: shop, path: ..port, matches: '\b80\b'}
  - text: That will still be so after the next rollout.
    zh-TW: 下一次 rollout 之後也仍然如此。
    checks:
      - ready: {object: service/web, namespace: shop}
      - selects: {object: service/web, namespace: shop, pods-of: deployment/web}
      - not: {selects: {object: service/web, namespace: shop, pods-of: deployment/mailer}}
  - text: The Deployment web still has two ready Pods, and mailer has one.
    zh-TW: Deployment web 仍然有兩個就緒的 Pod，mailer 有一個。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
      - ready: {object: deployment/mailer, namespace: shop}
