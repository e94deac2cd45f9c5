# Applied at every start, because the token and the address may have changed.
apiVersion: v1
kind: Secret
metadata: {name: "bootstrap-token-${TOKEN_ID}", namespace: kube-system}
type: bootstrap.kubernetes.io/token
stringData:
  description: The token in join/token of the data directory.
  token-id: "${TOKEN_ID}"
  token-secret: "${TOKEN_SECRET}"
  usage-bootstrap-authentication: "true"
  usage-bootstrap-signing: "true"
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cluster-info, namespace: kube-public}
data:
  kubeconfig: |
    apiVersion: v1
    kind: Config
    clusters:
    - name: ""
      cluster:
        certificate-authority-data: ${AUTHORITY}
        server: ${SERVER}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kubeadm-config, namespace: kube-system}
data:
  ClusterConfiguration: |
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    kubernetesVersion: ${VERSION}
    controlPlaneEndpoint: ${ENDPOINT}
    networking:
      dnsDomain: cluster.local
      podSubnet: ${POD_RANGE}
      serviceSubnet: ${SERVICE_RANGE}
