# A release keeps the number of members with which it was installed.
replicaCount: 3
image:
  repository: jarnetes
  tag: latest
  # `jarnetes load jarnetes` brings the image to the workers.
  pullPolicy: Never
auth:
  rbac:
    # Required. Only the first start uses it; after that, the password is part of etcd's data.
    rootPassword: ""
persistence:
  # Without it, a member loses its data with its Pod, and can't return to its cluster.
  enabled: true
  size: 1Gi
resources:
  requests: {cpu: 100m, memory: 128Mi}
  limits: {cpu: 375m, memory: 384Mi}
