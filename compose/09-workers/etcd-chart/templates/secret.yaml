apiVersion: v1
kind: Secret
metadata:
  name: {{ include "etcd.name" . }}
data:
  {{- $password := required "choose a password: --set auth.rbac.rootPassword=..." .Values.auth.rbac.rootPassword }}
  etcd-root-password: {{ $password | toString | b64enc | quote }}
