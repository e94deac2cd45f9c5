topic: control-plane
level: 2
cluster: {members: 1}
setup:
  - apply: platform.yaml
  - apply: shop.yaml
  - wait: {ready: {object: service/image-check, namespace: platform}}
  - wait:
      field:
        object: deployment/web
        namespace: shop
        path: .status.conditions[*].message
        matches: failed calling webhook
goals:
  - text: The Deployment web has two ready Pods, and further Pods can be created in shop.
    zh-TW: Deployment web 有兩個就緒的 Pod，而且 shop 裡可以再建立新的 Pod。
    checks:
      - ready: {object: deployment/web, namespace: shop, replicas: 2}
      - admits: pod.yaml
  - text: The platform team's rules apply to new Pods, and are as strict as before.
    zh-TW: 平台團隊的規則會套用到新的 Pod，而且和原本一樣嚴格。
    checks:
      # The symptom comes first, so that the reason doesn't name the webhook.
      - admits: pod.yaml
      - field:
          object: validatingwebhookconfiguration/image-check
          path: .webhooks[*].clientConfig.service.namespace
          equals: platform
      - unchanged:
          object: validatingwebhookconfiguration/image-check
          paths:
            - .webhooks[*].rules
            - .webhooks[*].failurePolicy
            - .webhooks[*].namespaceSelector
            - .webhooks[*].objectSelector
            - .webhooks[*].clientConfig.service.path
      - field:
          object: validatingwebhookconfiguration/image-check
          path: .webhooks[*].matchConditions
          equals: ""
  - text: Its programs run in platform, and the namespace tools stays deleted.
    zh-TW: 平台團隊的程式在 platform 裡執行，namespace tools 沒有被建回來。
    checks:
      - ready: {object: deployment/image-check, namespace: platform}
      - ready: {object: service/image-check, namespace: platform}
      - absent: {object: namespace/tools}
