apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}
  - {apiVersion: v1, kind: Secret, metadata: {name: password}, stringData: {password: swordfish}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {greeting: "grüß <dich>"}}
  - {apiVersion: example.com/v1, kind: Widget, metadata: {name: small}, spec: {size: 3}}
  - {apiVersion: hooked.example.com/v1, kind: Gadget, metadata: {name: one}, spec: {old: true}}
  - apiVersion: v1
    kind: Node
    metadata: {name: node-1}
    status:
      addresses: [{type: InternalIP, address: 127.0.0.1}]
      daemonEndpoints: {kubeletEndpoint: {Port: PORT}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: web, labels: &labels {app: web}}
    spec: &pod
      nodeName: node-1
      containers:
        - name: web
          image: nginx
          envFrom: [{secretRef: {name: password}}]
          resources: {requests: {cpu: 100m, memory: 64Mi}}
          readinessProbe: {httpGet: {path: /, port: 80}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: *labels}
      template: {metadata: {labels: *labels}, spec: *pod}
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: once}
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: busybox}]}}}
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: *labels, ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: local}, spec: {type: ExternalName, externalName: localhost}}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - apiVersion: autoscaling/v1
    kind: HorizontalPodAutoscaler
    metadata: {name: web}
    spec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: web}
    spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
  - apiVersion: v1
    kind: Event
    metadata: {name: web.1}
    involvedObject: {apiVersion: v1, kind: Pod, name: web, namespace: shop}
    type: Warning
    reason: BackOff
    message: the image can't be pulled
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: "reader:für-pods"}
    rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: reader}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "reader:für-pods"}
    subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}]
