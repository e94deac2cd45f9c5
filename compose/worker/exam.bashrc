# Sourced by every shell on the exam's nodes.
# shellcheck shell=bash

export LANG=C.UTF-8
# A proxy that Docker passes on is for pulling images. It can't reach the cluster.
if [ "${no_proxy:-${NO_PROXY:-}}" != '*' ]; then
  export no_proxy=localhost,127.0.0.1,controlplane,node01,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,${no_proxy:-${NO_PROXY:-}}
  export NO_PROXY=$no_proxy
fi

if [ -n "${PS1:-}" ]; then
  . /usr/share/bash-completion/bash_completion
  # shellcheck source=/dev/null
  . <(kubectl completion bash)
  complete -o default -F __start_kubectl k
fi
