# How this lab's cluster was made: kubeadm init --config /etc/kubeadm.yaml
# Everything that isn't named here has kubeadm's default.
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: NODE_ADDRESS
timeouts:
  # kubeadm gives the API server only a minute to start, which is short for a busy laptop.
  kubernetesAPICall: 5m
nodeRegistration:
  # These checks are meant for a machine, and a container may fail them.
  ignorePreflightErrors: [Mem, NumCPU, SystemVerification]
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
# Without a version, kubeadm would ask the internet.
kubernetesVersion: KUBEADM_VERSION
# Further control planes can join only a cluster that has an endpoint.
controlPlaneEndpoint: NODE_ADDRESS:6443
networking:
  podSubnet: POD_RANGE
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
conntrack:
  # The size of the table of connections is a setting of the host.
  maxPerCore: 0
---
