#!/bin/bash
# volumes.sh NAME: the provisioner behind the default StorageClass "local". A volume is a folder of the node on which the
# first pod of its claim is scheduled. It outlives pods, and is deleted with its claim. Its size is not enforced.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=test-harness/local/lib/all.sh
. "$ROOT/test-harness/local/lib/all.sh"

PROVISIONER=valkey-operator.local/folders

create_storage_class() {
    kube apply --validate=false -f - <<YAML
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: $PROVISIONER
volumeBindingMode: WaitForFirstConsumer
YAML
}

# create_volume NAMESPACE CLAIM UID SIZE MODE NODE
create_volume() {
    local folder=$STATE/$6/volumes/pvc-$3
    mkdir -p "$folder"
    kube apply --validate=false -f - <<YAML
apiVersion: v1
kind: PersistentVolume
metadata:
  name: pvc-$3
  annotations: {pv.kubernetes.io/provisioned-by: $PROVISIONER}
spec:
  storageClassName: local
  persistentVolumeReclaimPolicy: Delete
  capacity: {storage: "$4"}
  accessModes: [$5]
  claimRef: {namespace: "$1", name: "$2", uid: "$3"}
  local: {path: "$folder"}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$6]}]}]}
YAML
}

# delete_volume NAME: the folder is found by the volume's name, so that a volume can't name another folder to be deleted.
delete_volume() {
    rm -rf --one-file-system "$STATE"/node*/volumes/"$1"
    kube delete persistentvolume "$1" --ignore-not-found --wait=false
}

# follow KIND JSONPATH COMMAND: runs the command with the words of each object, now and whenever it changes. A command that
# failed is tried again when the watch starts anew.
follow() {
    local words
    while true; do
        while read -ra words; do
            "$3" "${words[@]}" || true
        done < <("$BIN/kubectl" --kubeconfig="$ADMIN_KUBECONFIG" --cache-dir="$STATE/tmp/kubectl" --request-timeout=60s \
            get "$1" --all-namespaces --watch -o jsonpath="$2"'{"\n"}')
        sleep 1
    done
}

on_claim() {
    [ $# = 8 ] && [ "$1 $2" = "Pending local" ] && create_volume "${@:3}"
}

on_volume() {
    [ $# = 4 ] && [ "$1 $2 $3" = "Released Delete $PROVISIONER" ] && delete_volume "$4"
}

use_instance "$1"
use_running_kubernetes
until create_storage_class; do sleep 1; done
follow persistentvolumeclaims '{.status.phase} {.spec.storageClassName} {.metadata.namespace} {.metadata.name} {.metadata.uid} '\
'{.spec.resources.requests.storage} {.spec.accessModes[0]} {.metadata.annotations.volume\.kubernetes\.io/selected-node}' on_claim &
follow persistentvolumes '{.status.phase} {.spec.persistentVolumeReclaimPolicy} '\
'{.metadata.annotations.pv\.kubernetes\.io/provisioned-by} {.metadata.name}' on_volume
