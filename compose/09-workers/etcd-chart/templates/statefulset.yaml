{{- $name := include "etcd.name" . }}
{{- $suffix := printf "%s.svc.cluster.local" .Release.Namespace }}
{{- $domain := printf "%s-headless.%s" $name $suffix }}
{{- $replicas := int .Values.replicaCount }}
{{- if lt $replicas 1 }}
  {{- fail "replicaCount must be a number, and at least 1" }}
{{- end }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
  {{- if ne (int .metadata.annotations.members) $replicas }}
    {{- fail (printf "replicaCount must stay %s: this chart doesn't add or remove members" .metadata.annotations.members) }}
  {{- end }}
{{- end }}
{{- $members := list }}
{{- range until $replicas }}
  {{- $members = append $members (printf "%s-%d=http://%s-%d.%s:2380" $name . $name . $domain) }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  annotations: {members: "{{ $replicas }}"}
spec:
  replicas: {{ $replicas }}
  serviceName: {{ $name }}-headless
  # The first member can't become ready without the second, so all start at once.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {app: {{ $name }}}
    spec:
      automountServiceAccountToken: false
      # A Service named etcd would add variables that begin with ETCD_.
      enableServiceLinks: false
      securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}
      containers:
        - name: etcd
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          # Starts etcd, creates the user root, and turns authentication on.
          command: [/opt/lab/etcd-pod]
          env:
            - name: ETCD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: ETCD_DATA_DIR
              value: /var/lib/etcd/data
            - name: ETCD_LISTEN_CLIENT_URLS
              value: http://0.0.0.0:2379
            - name: ETCD_ADVERTISE_CLIENT_URLS
              value: http://$(ETCD_NAME).{{ $domain }}:2379,http://{{ $name }}.{{ $suffix }}:2379
            - name: ETCD_LISTEN_PEER_URLS
              value: http://0.0.0.0:2380
            - name: ETCD_INITIAL_ADVERTISE_PEER_URLS
              value: http://$(ETCD_NAME).{{ $domain }}:2380
            - name: ETCD_INITIAL_CLUSTER
              value: {{ join "," $members }}
            - name: ETCD_INITIAL_CLUSTER_TOKEN
              value: etcd-cluster-k8s
            - name: ETCD_ROOT_PASSWORD
              valueFrom: {secretKeyRef: {name: {{ $name }}, key: etcd-root-password}}
          readinessProbe:
            exec: {command: [/opt/lab/etcd-pod, ready]}
            periodSeconds: 3
            timeoutSeconds: 10
          resources: {{ toJson .Values.resources }}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false}
          volumeMounts:
            - {name: data, mountPath: /var/lib/etcd}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
  {{- if not .Values.persistence.enabled }}
        - {name: data, emptyDir: {}}
  {{- else }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.persistence.size }}}}
  {{- end }}
