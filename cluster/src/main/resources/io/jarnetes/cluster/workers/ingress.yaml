apiVersion: v1
kind: ServiceAccount
metadata: {name: traefik, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "jarnetes:traefik"}
rules:
  - {apiGroups: [""], resources: [configmaps, namespaces, nodes, secrets, services], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingressclasses, ingresses], verbs: [get, list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}
  - {apiGroups: [gateway.networking.k8s.io], resources: ["*"], verbs: [get, list, watch]}
  - {apiGroups: [gateway.networking.k8s.io], resources: ["*/status"], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "jarnetes:traefik"}
roleRef: {kind: ClusterRole, name: "jarnetes:traefik"}
subjects: [{kind: ServiceAccount, name: traefik, namespace: kube-system}]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: traefik
  annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
spec: {controller: traefik.io/ingress-controller}
---
apiVersion: v1
kind: Service
metadata:
  name: traefik
  namespace: kube-system
  labels: {k8s-app: traefik}
spec:
  type: LoadBalancer
  selector: {k8s-app: traefik}
  ports:
    - {name: web, port: 80, targetPort: web}
    - {name: websecure, port: 443, targetPort: websecure}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: traefik
  namespace: kube-system
  labels: {k8s-app: traefik}
spec:
  selector:
    matchLabels: {k8s-app: traefik}
  template:
    metadata:
      labels: {k8s-app: traefik}
    spec:
      serviceAccountName: traefik
      priorityClassName: system-cluster-critical
      securityContext:
        sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "0"}]
      containers:
        - name: traefik
          image: docker.io/library/traefik:v3.7.1@sha256:6b9cbca6fac42ab0075f5437d8dc1685cfd188626d8d515839ea94f8b6271c42
          args:
            - --entrypoints.traefik.address=:8080
            # A Gateway's listener must have the port of an entry point.
            - --entrypoints.web.address=:80
            - --entrypoints.websecure.address=:443
            - --entrypoints.websecure.http.tls=true
            - --global.checknewversion=false
            - --ping=true
            - --providers.kubernetesgateway.statusaddress.service.name=traefik
            - --providers.kubernetesgateway.statusaddress.service.namespace=kube-system
            - --providers.kubernetesingress.allowemptyservices=true
            - --providers.kubernetesingress.ingressendpoint.publishedservice=kube-system/traefik
          ports:
            - {name: web, containerPort: 80}
            - {name: websecure, containerPort: 443}
          readinessProbe:
            httpGet: {path: /ping, port: 8080}
            periodSeconds: 3
            timeoutSeconds: 10
          resources: {requests: {cpu: 50m, memory: 50Mi}}
          securityContext:
            runAsUser: 65532
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: gateway-api, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "jarnetes:gateway-api"}
rules:
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [create, get]}
  - {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses], verbs: [create, get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "jarnetes:gateway-api"}
roleRef: {kind: ClusterRole, name: "jarnetes:gateway-api"}
subjects: [{kind: ServiceAccount, name: gateway-api, namespace: kube-system}]
---
# Creates the Gateway API's CRDs, which our workers have, unless the user has installed them. They
# outlive the add-on, because the user's Gateways and routes would go with them.
apiVersion: batch/v1
kind: Job
metadata: {name: gateway-api, namespace: kube-system}
spec:
  ttlSecondsAfterFinished: 0
  template:
    spec:
      serviceAccountName: gateway-api
      nodeSelector: {jarnetes.io/worker: "true"}
      restartPolicy: OnFailure
      containers:
        - name: create
          image: localhost/busybox:1
          command: [sh, -ec]
          args:
            - |
              echo '{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "GatewayClass",
                "metadata": {"name": "traefik"}, "spec": {"controllerName": "traefik.io/gateway-controller"}}' > class
              for file in /crds/* class; do
                until kubectl get -f $file 2> /dev/null || kubectl create --validate=false -f $file; do sleep 1; done
              done
          volumeMounts:
            - {name: crds, mountPath: /crds, readOnly: true}
            - {name: kubectl, mountPath: /bin/kubectl, readOnly: true}
      volumes:
        - {name: crds, hostPath: {path: /usr/local/lib/worker/gateway-api, type: Directory}}
        - {name: kubectl, hostPath: {path: /usr/bin/kubectl, type: File}}
