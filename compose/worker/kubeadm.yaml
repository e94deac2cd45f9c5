# How this lab's cluster was made: kubeadm init --config /etc/kubeadm.yaml
# Everything that isn't named here has kubeadm's default.
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: NODE_ADDRESS
nodeRegistration:
  # These checks are meant for a machine, and a container may fail them.
  ignorePreflightErrors: [Mem, NumCPU, SystemVerification]
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
# Without a version, kubeadm would ask the internet.
kubernetesVersion: KUBEADM_VERSION
dns:
  # The worker's version. It doesn't know the options of `cache` in kubeadm's Corefile, so after a
  # `kubeadm init` of your own, remove that block with: kubectl -n kube-system edit configmap coredns
  imageTag: v1.8.4
networking:
  podSubnet: POD_RANGE
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# The nodes have no systemd.
cgroupDriver: cgroupfs
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
conntrack:
  # The size of the table of connections is a setting of the host.
  maxPerCore: 0
