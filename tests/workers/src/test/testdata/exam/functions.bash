# What a person does by looking again, for the transcripts beside this file.
# shellcheck shell=bash

# retry COMMAND...: shows only the last try's output.
retry() {
  local end=$((SECONDS + 300)) output
  until output=$("$@" 2>&1); do
    [ $SECONDS -lt $end ] || { echo "$output"; return 1; }
    sleep 0.5
  done
  [ -z "$output" ] || echo "$output"
}

quietly() { retry "$@" > /tmp/quietly || cat /tmp/quietly; } # COMMAND...

container_of() { crictl ps --quiet --name "^$1$"; } # COMPONENT

is_stopped() { [ -z "$(container_of "$1")" ]; } # COMPONENT

is_replaced() { container_of "$1" | grep -qvx "$2"; } # COMPONENT OLD-CONTAINER

# restarting COMPONENT COMMAND...: waits until the command has led to a new container, and the API
# server is ready.
restarting() {
  local old
  old=$(container_of "$1")
  "${@:2}" && retry is_replaced "$1" "$old" && quietly kubectl get --raw /readyz
}

# The way of Kubernetes' manual to restart a static Pod.
restart_pod() { # COMPONENT
  mv "/etc/kubernetes/manifests/$1.yaml" ~/ && retry is_stopped "$1" &&
    restarting "$1" mv ~/"$1.yaml" /etc/kubernetes/manifests/
}

# edit COMPONENT SED-ARGUMENT...: replaces the manifest in one step. The old one is ~/COMPONENT.orig.
edit() {
  cp "/etc/kubernetes/manifests/$1.yaml" ~/"$1.orig" &&
    sed "${@:2}" ~/"$1.orig" > /etc/kubernetes/edited && mv /etc/kubernetes/edited "/etc/kubernetes/manifests/$1.yaml"
}

undo() { cp ~/"$1.orig" /etc/kubernetes/edited && mv /etc/kubernetes/edited "/etc/kubernetes/manifests/$1.yaml"; } # COMPONENT

etcd_flags() {
  echo --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt \
    --key=/etc/kubernetes/pki/etcd/server.key --dial-timeout=60s --command-timeout=60s
}
