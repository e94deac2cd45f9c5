apiVersion: v1
kind: Namespace
metadata: {name: finance}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: report, namespace: finance}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report, namespace: finance}
spec:
  schedule: 0 6 1 * *
  jobTemplate:
    spec:
      template:
        spec:
          serviceAccountName: report
          restartPolicy: Never
          containers:
            - name: report
              image: finance/report:7
