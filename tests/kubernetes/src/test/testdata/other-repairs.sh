# Functions for other-repairs.txt.
# shellcheck shell=bash

flag() { sed -n "s/^ *- --$2=//p" "manifests/$1.yaml"; } # FILE-STEM FLAG
member_id() { etcdctl member list | awk -F ', ' -v name="$1" '$3 == name { print $1 }'; }
up_says() { until grep -F -- "$1" logs/up.log; do sleep 1; done; }

# Waits until the check refuses what has been done so far, with this reason.
unmet() { until jarnetes challenge check | grep -F -- "$1"; do sleep 1; done; }

# Stops and starts the challenge. Its ports may change.
restart() {
  jarnetes challenge stop
  jarnetes challenge start --data-dir "$PWD"
  # shellcheck disable=SC1091
  . ./jarnetes.env
}

# unforce NAME FILE-STEM: removes --force-new-cluster, and waits for the restart that follows. A
# `member add` that the restart cuts off may still count, and then a second try has no quorum.
unforce() {
  local before
  before=$(starts "$1")
  sed -i /force-new-cluster/d "manifests/$2.yaml"
  until [ "$(starts "$1")" -gt "$before" ]; do sleep 1; done
}
starts() { grep -c 'starting an etcd server' "logs/$1.log"; }

# grow NAME FILE-STEM: adds a member, and gives its manifest the flags that etcdctl prints.
grow() {
  local added cluster
  until added=$(etcdctl member add "$1" --peer-urls="$(flag "$2" initial-advertise-peer-urls)"); do sleep 1; done
  cluster=$(sed -n 's/^ETCD_INITIAL_CLUSTER="\(.*\)"/\1/p' <<< "$added")
  sed -i "s|--initial-cluster=.*|--initial-cluster=$cluster|; s/cluster-state=new/cluster-state=existing/" "manifests/$2.yaml"
  until etcdctl member list | grep ", started, $1,"; do sleep 1; done
}
