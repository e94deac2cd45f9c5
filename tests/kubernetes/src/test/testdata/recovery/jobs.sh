# shellcheck shell=bash
# The steps of ExportTest's jobs. Each job runs in two namespaces, of which one has an accident.
# Variables: JOB, SPACE (the namespace), DIR (for files) and HELM.
set -euo pipefail
data=$(dirname "${BASH_SOURCE[0]}")
tasks=tasks.$SPACE.example.com
version=1

k() { kubectl -n "$SPACE" "$@"; }
helm() { "$HELM" -n "$SPACE" "$@"; }
await() { k wait --timeout=4m "$@"; }

manifest() {
  local edit=''
  [ "$version" = 1 ] || edit='/# old$/d; s/one/two/'
  sed "s/SPACE/$SPACE/; $edit" "$data/$1.yaml"
}

deploy() {
  version=$1
  case $JOB in
    client*) { manifest app; echo ---; manifest twice; } | k apply -f - ;;
    pipe) manifest app | k apply -f - ;;
    server*) manifest app | k apply --server-side -f - ;;
    helm*)
      mkdir -p "$DIR/$SPACE/templates"
      echo '{apiVersion: v2, name: app, version: 1.0.0}' >"$DIR/$SPACE/Chart.yaml"
      manifest app >"$DIR/$SPACE/templates/app.yaml"
      helm upgrade --install app "$DIR/$SPACE"
      ;;
    volume*)
      manifest database | k apply -f -
      await --for=create pvc/data-db-0
      await --for=jsonpath=.status.phase=Bound pvc/data-db-0
      ;;
    crd)
      manifest crd | k apply -f -
      manifest tasks | k apply --server-side -f -
      ;;
  esac
}

# own OBJECT OWNER...
own() {
  k patch "$1" --type=merge -p "$(k get "${@:2}" -o json | jq -c '{metadata: {ownerReferences:
    [(.items // [.])[] | {apiVersion, kind, name: .metadata.name, uid: .metadata.uid}]}}')"
}

install() {
  k create namespace "$SPACE"
  await --for=create serviceaccount/default
  if [ "$JOB" = crd ]; then
    # The objects are stored as v1, before v2 becomes the storage version.
    manifest crd | sed 's/storage: true/storage: no/; s/storage: false/storage: true/' | k apply -f -
    await --for=condition=Established "crd/$tasks"
    manifest tasks | k apply --server-side -f -
    k patch "$tasks/first" --subresource=status --type=merge -p '{"status": {"phase": "Done"}}'
    own "$tasks/first" "$tasks/second"
    manifest crd | k apply -f -
    return
  fi
  deploy 1
  [[ $JOB = volume* ]] || k scale deployment/web --replicas=2
  [ "$JOB" != server ] || own configmap/prices deployment/web service/web
  if [ "$JOB" = volume-owned ]; then
    k patch statefulset/db -p '{"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}}'
    await --for='jsonpath={.metadata.ownerReferences[0].name}=db' pvc/data-db-0
  fi
}

# Deploys the next version and adds fields, of which one is invalid beside an old one.
change() {
  deploy 2
  k set env deployment/web BAD=1
  k patch deployment/web --type=merge -p '{"spec": {"template": {"spec": {"nodeSelector": {"no": "where"}}}}}'
  k patch deployment/web --type=json -p '[{op: replace, path: /spec/template/spec/containers/0/env/0,
    value: {name: KEPT, valueFrom: {fieldRef: {fieldPath: metadata.name}}}}]'
  k patch configmap/prices -p '{"data": {"bad": "1"}, "binaryData": {"worse": "AA=="}}'
  k patch service/web -p '{"spec": {"type": "NodePort"}}'
  k label "ns/$SPACE" pod/bare service/web bad=1
  k annotate deployment/web configmap/prices example.com/bad=1
}

after_backup() { [ "$JOB" != server-change ] || change; }

# Prints the arguments of the export.
accident() {
  local before
  before=$(etcdctl --dial-timeout=4m --command-timeout=4m get any -w json | jq .header.revision)
  case $JOB in
    pipe)
      manifest app | k delete -f - >&2
      echo "export -n $SPACE --deleted-since=$before"
      ;;
    client-change)
      change >&2
      echo "export ns/$SPACE --rev=$before"
      ;;
    server-change) echo "export ns/$SPACE" ;;
    volume-owned)
      k delete statefulset/db >&2
      echo "export statefulset/db -n $SPACE"
      ;;
    helm-uninstall)
      helm uninstall app >&2
      k delete pod/bare --ignore-not-found >&2
      echo "export -n $SPACE --deleted-since=$before --secrets"
      ;;
    crd)
      k delete crd "$tasks" >&2
      echo "export crd/$tasks"
      ;;
    *)
      k delete namespace "$SPACE" >&2
      echo "export ns/$SPACE --secrets"
      ;;
  esac
  case $JOB in
    volume | volume-pipe | volume-owned) await --for=jsonpath=.status.phase=Released "pv/$SPACE-0" >&2 ;;
    volume-deleted) kubectl delete "pv/$SPACE-0" >&2 ;;
  esac
}

# The user's objects, without UIDs, times, counters, addresses and what controllers report.
state() {
  case $JOB in
    volume*) k get statefulset/db pvc/data-db-0 "pv/$SPACE-0" "$@" ;;
    crd) k get "crd/$tasks" "$tasks/first" "$tasks/second" "$@" ;;
    *) k get "ns/$SPACE" deployment/web configmap/prices service/web pod/bare podtemplate/twice configmap/latin --ignore-not-found "$@" ;;
  esac | jq -S '[.items[].metadata.uid] as $uids | .items[]
    | .status |= {phase, storedVersions}
    | .metadata.ownerReferences[]?.uid |= (. as $uid | $uids | index($uid))
    | .metadata.managedFields |= (. // []
      | map(select(.manager != "kube-controller-manager" and .subresource != "status") | del(.time))
      | sort_by(.manager))
    | del(.metadata | .uid, .resourceVersion, .creationTimestamp, .generation)
    | del(.metadata.annotations["deployment.kubernetes.io/revision"])
    | del(.spec | .clusterIP, .clusterIPs, .nodeName, .claimRef.uid, .claimRef.resourceVersion)' |
    sed -E "s/$SPACE/SPACE/g; s/[0-9a-f]{8}-[0-9a-f-]{27}/UID/; s/kube-api-access-...../TOKEN/"
  [[ $JOB != helm* ]] || helm history app -o json | jq -c '.[] | [.revision, .status]'
}
