# Sourced by every shell on the exam's nodes, also by dash.
# shellcheck shell=bash

export LANG=C.UTF-8
# A proxy that Docker passes on is for pulling images. It can't reach the cluster.
if [ -n "${https_proxy:-}${HTTPS_PROXY:-}${http_proxy:-}${HTTP_PROXY:-}" ]; then
  case ${no_proxy:=${NO_PROXY:-}} in
    '*' | *controlplane*) ;;
    *) no_proxy=localhost,127.0.0.1,controlplane,node01,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16${no_proxy:+,$no_proxy} ;;
  esac
  export no_proxy NO_PROXY="$no_proxy"
fi

if [ -n "${BASH_VERSION:-}" ] && [ -n "${PS1:-}" ]; then
  . /usr/share/bash-completion/bash_completion
  eval "$(kubectl completion bash)"
  complete -o default -F __start_kubectl k
fi
