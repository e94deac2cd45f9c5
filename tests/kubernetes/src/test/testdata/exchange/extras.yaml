# What an export must treat with care, beside application.yaml.
apiVersion: v1
kind: ServiceAccount
metadata: {name: default}
imagePullSecrets: [{name: password}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
---
apiVersion: v1
kind: Secret
metadata:
  name: robot
  annotations: {kubernetes.io/service-account.name: robot}
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: robot}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: robot}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: odd}
data: {escape: "\e[2J\x85\r\n", "yes": "no", lines: "a\n b \n\n"}
binaryData: {bytes: AP8=}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec:
  clusterIP: None
  selector: {app: db}
---
apiVersion: v1
kind: Service
metadata: {name: outside}
spec:
  type: NodePort
  ports: [{port: 5432, nodePort: 30005}]
---
apiVersion: v1
kind: Endpoints
metadata: {name: outside}
subsets: [{addresses: [{ip: 192.0.2.7}], ports: [{port: 5432}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: bare}
spec:
  serviceAccountName: robot
  containers: [{name: bare, image: bare:1, resources: {limits: {memory: 2Gi}}}]
  volumes:
    - name: scratch
      ephemeral:
        volumeClaimTemplate:
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# It would refuse the Pod above.
apiVersion: v1
kind: LimitRange
metadata: {name: later}
spec:
  limits: [{type: Container, max: {memory: 1Gi}, defaultRequest: {memory: 1Mi}}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: later}
spec:
  hard: {configmaps: "1", pods: "20"}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 2
  maxReplicas: 2
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: 0 0 * * *
  suspend: true
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: nightly, image: nightly:1}]
