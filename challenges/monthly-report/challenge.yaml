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
  - text: It may do no more than read those Pods, and nobody else has new permissions.
    zh-TW: 它最多只能讀取這些 Pod，而且其他人都沒有多出任何權限。
    checks:
      - no-new-permissions:
          except:
            - {user: "system:serviceaccount:finance:report", verbs: [get, list, watch], resource: pods, namespace: shop}
      # RBAC isn't the only way to allow a request.
      - cannot: {user: "system:serviceaccount:finance:report", verb: list, resource: secrets, namespace: shop}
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
