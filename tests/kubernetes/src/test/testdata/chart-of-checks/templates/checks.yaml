apiVersion: v1
kind: Pod
metadata:
  name: pod
  annotations: {helm.sh/hook: "post-install,test"}
spec:
  restartPolicy: Never
  containers: [{name: c, image: busybox, command: [wget, web]}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: job
  annotations: {helm.sh/hook: "post-install, test-success"}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: c, image: busybox, command: [wget, web]}]
