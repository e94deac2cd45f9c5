"""Logs, exec, port-forward and proxy with Kubernetes' Python client, for StreamClientsTest."""
from kubernetes import client, config, stream

config.load_kube_config()
api = client.CoreV1Api()
pod = {"name": "web", "namespace": "streams"}

print("log:", api.read_namespaced_pod_log(**pod, container="web", tail_lines=1).strip())
print("proxy:", api.connect_get_namespaced_pod_proxy_with_path(**pod, path="page.txt").strip())

shell = stream.stream(
    api.connect_get_namespaced_pod_exec, **pod, container="web",
    command=["sh", "-c", "read word; echo got $word; exit 3"],
    stdin=True, stdout=True, _preload_content=False)
shell.write_stdin("it\n")
shell.run_forever(timeout=120)
print("exec:", shell.read_stdout().strip(), shell.returncode)

forward = stream.portforward(api.connect_get_namespaced_pod_portforward, **pod, ports="80")
socket = forward.socket(80)
socket.setblocking(True)
socket.sendall(b"GET /page.txt HTTP/1.0\r\n\r\n")
print("forward:", socket.makefile().read().split()[-1])
