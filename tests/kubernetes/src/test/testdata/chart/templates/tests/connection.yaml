apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-connection
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers: [{name: psql, image: "postgres:{{ .Chart.AppVersion }}", command: [psql, "-h", {{ .Release.Name }}]}]
