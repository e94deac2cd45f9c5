topic: workloads
level: 2
cluster: {members: 1}
setup:
  - apply: report.yaml
  - apply: shop.yaml
  - wait: {ready: {object: deployment/web, namespace: shop}}
goals:
  - text: The report can list the Pods in shop.
    zh-TW: 報表程式可以列出 shop 裡的 Pod。
    checks:
      - can: {user: "system:serviceaccount:finance:report", verb: list, resource: pods, namespace: shop}
  - text: It can't change the shop, read its logs or other objects, or list the Pods of other teams.
    zh-TW: 它不能修改商店、不能讀取商店的 log 或其他物件，也不能列出其他團隊的 Pod。
    checks:
      - cannot: {user: "system:serviceaccount:finance:report", verb: create, resource: pods, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: update, resource: pods, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: patch, resource: pods, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: delete, resource: pods, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: patch, resource: deployments, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: get, resource: secrets, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: list, resource: secrets, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: list, resource: configmaps, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: list, resource: deployments, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: get, resource: pods, subresource: log, namespace: shop}
      - cannot: {user: "system:serviceaccount:finance:report", verb: list, resource: pods, namespace: kube-system}
      - cannot: {user: "system:serviceaccount:finance:report", verb: list, resource: pods, namespace: default}
  - text: Other ServiceAccounts still can't list the shop's Pods.
    zh-TW: 其他 ServiceAccount 仍然不能列出商店的 Pod。
    checks:
      - cannot: {user: "system:serviceaccount:finance:default", verb: list, resource: pods, namespace: shop}
      - cannot: {user: "system:serviceaccount:shop:default", verb: list, resource: pods, namespace: shop}
  - text: The CronJob is still scheduled with its ServiceAccount, and the shop still runs.
    zh-TW: CronJob 仍然以原本的 ServiceAccount 照常排程，商店也還在執行。
    checks:
      - exists: {object: serviceaccount/report, namespace: finance}
      - unchanged:
          object: cronjob/report
          namespace: finance
          paths: [.spec.suspend, .spec.jobTemplate.spec.template.spec.serviceAccountName]
      - ready: {object: deployment/web, namespace: shop}
