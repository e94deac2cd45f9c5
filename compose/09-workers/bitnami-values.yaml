# Values with which the chart bitnami/etcd runs the image jarnetes. Lesson 15 shows how to use them.
global:
  # Without this, the chart refuses every image that isn't Bitnami's.
  security: {allowInsecureImages: true}
image: {registry: "", repository: jarnetes, tag: latest, pullPolicy: Never}
command: [/opt/lab/etcd-pod]
readinessProbe: {enabled: false}
customReadinessProbe:
  exec: {command: [/opt/lab/etcd-pod, ready]}
  periodSeconds: 3
  timeoutSeconds: 10
livenessProbe: {enabled: false}
customLivenessProbe:
  httpGet: {path: /livez, port: client}
  initialDelaySeconds: 60
  periodSeconds: 30
  timeoutSeconds: 10
# These would remove members, with scripts that only Bitnami's image has.
preUpgradeJob: {enabled: false}
removeMemberOnContainerTermination: false
