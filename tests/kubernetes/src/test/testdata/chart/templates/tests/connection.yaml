apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-connection
  annotations:
    helm.sh/hook: test
    jarnetes.io/exit-code: "0"
spec:
  restartPolicy: Never
  containers: [{name: psql, image: "postgres:{{ .Chart.AppVersion }}", command: [psql, "-h", {{ .Release.Name }}]}]
