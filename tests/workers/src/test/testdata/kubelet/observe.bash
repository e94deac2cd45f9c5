# Runs on the node controlplane of the exam lab, for KubeletEditsTest.
# shellcheck shell=bash

manifests=/etc/kubernetes/manifests
outside=/opt/outside
kubectl() { command kubectl --kubeconfig=/etc/kubernetes/super-admin.conf --request-timeout=3s "$@" 2> /dev/null; }

# Creates the files that the edits name, and keeps the first manifests in the home folder.
prepare() {
  mkdir -p $outside
  cp $manifests/* ~/
  cp /etc/kubernetes/admin.conf $outside/
  cp /etc/kubernetes/admin.conf /etc/kubernetes/pki/admin-copy.conf
  kubeadm kubeconfig user --client-name system:kube-proxy > /etc/kubernetes/pki/kube-proxy.kubeconfig
  echo '{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}' > $outside/policy.yaml
  # shellcheck disable=SC2046 # several flags
  etcdctl $(etcd_flags) snapshot save ~/backup.db
  etcdutl snapshot restore ~/backup.db --data-dir $outside/restored --bump-revision 1000000 --mark-compacted
  # Only a whole pass over the folder decides between two files with one Pod.
  sed -i '/^fileCheckFrequency:/s/ .*/ 2s/' /var/lib/kubelet/config.yaml
  worker restart kubelet
}

is_gone() { [ -z "$(crictl pods --quiet --state ready --label "component=$1")" ]; } # POD

# remove POD FILE...: a kubelet starts a Pod at once if the earlier one is gone, and else after a pause.
remove() {
  (cd $manifests && rm -f "${@:2}")
  retry is_gone "$1"
}

save() { base64 -d > "/etc/kubernetes/.$1" <<< "$3" && mv "/etc/kubernetes/.$1" "$manifests/$2"; } # POD FILE BASE64

works() { # POD SINCE
  case $1 in
    web) ;;
    etcd | kube-apiserver) kubectl get --raw /readyz > /dev/null ;;
    *) [[ $(kubectl -n kube-system get lease "$1" -o 'jsonpath={.spec.renewTime}') > $2 ]] ;;
  esac
}

program_state() { # POD EDIT SINCE
  local sandbox
  sandbox=$(crictl pods --quiet --latest --state ready --label "edit=$2")
  if [ -z "$sandbox" ] || ! crictl ps --pod "$sandbox" -o json | jq -e '.containers[0].metadata.attempt == 0' > /dev/null; then
    echo fails
  elif works "$1" "$3"; then
    echo works
  else
    echo idles
  fi
}

pod_state() { # EDIT
  case $(kubectl get pods -A -l "edit=$1" -o 'jsonpath={range .items[*]}pod {.status.conditions[?(@.type=="Ready")].status}{end}') in
    'pod True') echo ready ;;
    pod*) echo unready ;;
    *) echo hidden ;;
  esac
}

# answer POD EDIT EXPECTED: prints the state that the edit leads to. A kubelet never says that it is
# done, so a state counts once it has lasted longer than a start takes. One that isn't expected gets
# more time, so that a slow machine changes nothing.
answer() {
  local since state last='' changed=$SECONDS began=$SECONDS steady
  since=$(date -u -d '+2 seconds' +%FT%T)
  while :; do
    state="$(program_state "$1" "$2" "$since") $(pod_state "$2")"
    [ "$state" = "$last" ] || last=$state changed=$SECONDS
    case $state in
      'works ready') steady=4 ;;
      'fails hidden') steady=10 ;;
      *) steady=20 ;;
    esac
    [ "$state" != "$3" ] || [ $((SECONDS - changed)) -lt $steady ] || break
    [ $((SECONDS - began)) -lt 180 ] || break
    sleep 2
  done
  echo "$state"
}
