{{/* The releases my-etcd and shop get the names my-etcd and shop-etcd. */}}
{{- define "etcd.name" -}}
{{ .Release.Name }}{{ if not (contains "etcd" .Release.Name) }}-etcd{{ end }}
{{- end }}
