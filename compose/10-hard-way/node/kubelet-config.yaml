apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
# The kubelet is also a server, for logs, exec and port-forward.
tlsCertFile: /var/lib/kubelet/node-0.crt
tlsPrivateKeyFile: /var/lib/kubelet/node-0.key
# Its clients need a certificate of the cluster's authority,
authentication:
  anonymous: {enabled: false}
  x509: {clientCAFile: /var/lib/kubelet/ca.crt}
# and it asks the API server what they may do.
authorization: {mode: Webhook}
