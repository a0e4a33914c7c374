#!/bin/bash
# instance-test.sh: ./dev brings instances up and takes them down, whatever was killed in between, and leaves nothing.
set -euo pipefail
# shellcheck source=test-harness/local/test/checks.sh
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

A=selftest-a
B=selftest-b
DISK_NODE=""

# pid_of INSTANCE PROCESS
pid_of() {
    use_instance "$1"
    process_of "$2"
}

# kill_recorded INSTANCE PROCESS...: as an accident would.
kill_recorded() {
    local instance=$1 process
    shift
    for process in "$@"; do kill -KILL "$(pid_of "$instance" "$process")"; done
}

pods_answer_by_name() {
    local server
    server=$(server_folder "$(default_server)")/root
    dev "$A" run "$server/usr/lib64/ld-linux-x86-64.so.2" --library-path "$server/usr/lib/x86_64-linux-gnu" \
        "$server/usr/bin/valkey-cli" -h pods.default.svc.cluster.local ping
}

answers_from_outside() {
    use_instance "$A"
    api_is_ready
}

three_zones() {
    [ "$(dev "$A" kubectl get nodes -o jsonpath='{.items[*].metadata.labels.topology\.kubernetes\.io/zone}')" = "zone-a zone-b zone-c" ]
}

test_ordinary_life() {
    check "up" dev $A up --bare
    check "nodes stand in three zones" three_zones
    check "the API server answers outside the namespace" answers_from_outside
    check "six restricted pods run" some_pods $A
    check "a client inside reaches them by the Service's name" pods_answer_by_name
    local before
    before=$(pid_of $A apiserver)
    check "up again changes nothing" dev $A up --bare
    check "the API server is still the same process" [ "$(pid_of $A apiserver)" = "$before" ]
    check "status" dev $A status
}

pod_with_volume() {
    dev $A kubectl apply -f "$LOCAL/test/volume.yaml" && dev $A kubectl wait --for=condition=Ready pod/kept --timeout=90s
}

# through_service ANSWER WORD...: the pod sends a command to itself, by the address of its Service.
through_service() {
    dev $A kubectl exec kept -- valkey-cli -t 2 -h kept "${@:2}" | grep -x "$1"
}

answers() (
    wait_for 30 "the answer $1" through_service "$@"
)

volume_is_on_node_of_pod() {
    local node
    node=$(dev $A kubectl get pod kept -o jsonpath='{.spec.nodeName}')
    [ "$(dev $A kubectl get pv -o jsonpath='{..nodeAffinity..values[0]}')" = "$node" ] && ls "$STATES/$A/$node"/volumes/*/dump.rdb
}

volume_goes_with_claim() {
    dev $A kubectl delete -f "$LOCAL/test/volume.yaml" && dev $A kubectl wait --for=delete pv --all --timeout=60s &&
        refused ls -d "$STATES/$A"/node*/volumes/*
}

test_services_and_volumes() {
    check "a pod with a claim runs" pod_with_volume
    check "it reaches itself through kube-proxy" answers OK set greeting hello
    check "it writes to its volume" answers OK save
    check "the volume is bound to the pod's node" volume_is_on_node_of_pod
    check "the pod is deleted" dev $A kubectl delete pod kept
    check "another pod with that claim runs" pod_with_volume
    check "it has the data" answers hello get greeting
    check "the volume is deleted with its claim" volume_goes_with_claim
}

pod_with_disk() {
    dev $A kubectl apply -f "$LOCAL/test/disk.yaml" && dev $A kubectl wait --for=condition=Ready pod/disk --timeout=90s &&
        DISK_NODE=$(dev $A kubectl get pod disk -o jsonpath='{.spec.nodeName}')
}

# on_disk SCRIPT: runs in the volume's folder, as its node sees that.
on_disk() {
    (cd "/proc/$(pid_of $A "$DISK_NODE-containerd")/root$STATES/$A/$DISK_NODE"/disks/*/data && sh -ec "$1")
}

expand_disk() {
    dev $A kubectl patch pvc disk -p '{"spec": {"resources": {"requests": {"storage": "16Mi"}}}}' &&
        dev $A kubectl wait --for=jsonpath='{.status.capacity.storage}'=16Mi pvc/disk --timeout=60s
}

# The disk is left mounted, for 'down' to clear away.
test_disks() {
    check "a pod with a claim of the class 'disk' runs" pod_with_disk
    check "7 MiB fit on its 8" on_disk "fallocate -l 7M first"
    check_not "7 more do not" on_disk "fallocate -l 7M second"
    check "the claim is expanded" expand_disk
    check "now they do" on_disk "fallocate -l 7M second"
    check "a line is synced, and another is not" on_disk "echo synced >file; sync file .; echo lost >>file"
    check "the node loses its power" dev $A node "$DISK_NODE" kill
    check "and gets it back" dev $A node "$DISK_NODE" start
    check "only the synced line is left" on_disk "grep synced file; ! grep lost file"
}

operator_pod() {
    dev $A kubectl -n "$OPERATOR_NAMESPACE" get pods --field-selector=status.phase=Running -o name
}

# takes_up_operator COMMAND...: after it, another pod of the operator runs.
takes_up_operator() {
    local before
    before=$(operator_pod)
    "$@"
    operator_pod | grep -vxF "$before"
}

# with_parts COMMAND...: in the midst of an 'up', when all is made and the instance runs.
with_parts() (
    use_instance $A
    use_running_kubernetes
    prepare_parts operator
    "$@"
)

# The same image, as if it were made of other sources.
edited_operator() {
    rm -rf "$CACHE/images/operator-edited"
    cp -r "$(dirname "$OPERATOR_ARCHIVE")" "$CACHE/images/operator-edited"
    "$@" "$CACHE/images/operator-edited/image.tar"
}

raised_server() {
    local node tag=docker.io/valkey/valkey:9.1.2
    sed -i /valkey-9/d "$STATE/run/images"
    for node in "${ALL_NODES[@]}"; do
        "$BIN/ctr" -a "$STATE/$node/run/containerd.sock" -n k8s.io images rm $tag
    done
    dev $A up --bare
    for node in "${ALL_NODES[@]}"; do
        "$BIN/ctr" -a "$STATE/$node/run/containerd.sock" -n k8s.io images ls -q | grep -xF $tag || return 1
    done
}

test_changed_images() {
    check "a server of which the nodes have no image yet is imported" with_parts raised_server
    check "up with the operator" dev $A up
    check "after an edit another operator runs" takes_up_operator with_parts edited_operator install_operator
    check "and another once the edit is undone" takes_up_operator dev $A up
    check "an up that is killed once the nodes have the image" with_parts edited_operator load_image
    check "is made up for by the next one" takes_up_operator dev $A up
    rm -rf "$CACHE/images/operator-edited"
}

tells_killed_node() {
    dev $A status | grep "part of a node was killed"
}

only_in_a() {
    dev $A kubectl create namespace only-in-a
    refused dev $B kubectl get namespace only-in-a
}

# Another process may have got the number of one that was recorded.
test_foreign_process() {
    local stranger
    sleep 300 &
    stranger=$!
    use_instance $B
    echo "$stranger 1-of-another-boot" >"$STATE/run/stranger.pid"
    check "down of the second instance" dev $B down
    check "nothing of it is left" nothing_left $B
    check "a process that only has a recorded number lives on" kill -0 $stranger
    kill $stranger
}

test_two_instances() {
    check "a second instance beside the first" dev $B up --bare
    check "a namespace made in one is not in the other" only_in_a
    test_foreign_process
    check "the first is untouched" answers_from_outside
}

test_kills() {
    kill_recorded $A etcd node1-containerd node2-kubelet forwarder
    check_not "status tells that something was killed" dev $A status
    check "down after etcd, a containerd, a kubelet and the forwarder were killed" dev $A down
    check "nothing is left" nothing_left $A
    check "down again is harmless" dev $A down
}

# cut_off SECONDS: an 'up' that is killed with all its helpers after so long, as by a closed laptop.
cut_off() {
    setsid "$ROOT/dev" --name $A up --bare >/dev/null 2>&1 &
    local leader=$!
    sleep "$1"
    kill -KILL -- "-$leader"
    wait $leader 2>/dev/null || true
}

test_half_finished() {
    local seconds
    for seconds in 0.5 1.5 3; do
        cut_off $seconds
        check "down after an up that was killed after $seconds s" dev $A down
        check "nothing is left" nothing_left $A
    done
    cut_off 2
    check "up after an up that was killed" dev $A up --bare
    check "pods run after that" some_pods $A
    # A machine that was switched off: all processes gone, all files there.
    use_instance $A
    instance_processes | xargs kill -KILL 2>/dev/null || true
    ip netns del "$ID"
    check "up after all processes and the network were gone" dev $A up --bare
    check "pods run after that, too" some_pods $A
}

# kubelet_answers NODE: the API server passes this request on to the kubelet.
kubelet_answers() {
    dev $A kubectl get --request-timeout=3s --raw "/api/v1/nodes/$1/proxy/healthz"
}

# pod_on NODE FIELD: of one of the six pods.
pod_on() {
    dev $A kubectl get pods --field-selector="spec.nodeName=$1,status.phase=Running" -o jsonpath="{.items[0]$2}"
}

# reaches FROM TO: a pod of one node pings a pod of another.
reaches() {
    dev $A kubectl exec "$(pod_on "$1" .metadata.name)" -- valkey-cli -t 2 -h "$(pod_on "$2" .status.podIP)" ping | grep -x PONG
}

test_cut() {
    check "a node is cut off" dev $A node node2 cut
    check "cutting it again changes nothing" dev $A node node2 cut
    check_not "its kubelet is out of reach" kubelet_answers node2
    check_not "and so are its pods" reaches node1 node2
    check "other pods reach each other" reaches node1 node3
    check "the cut is mended" dev $A node node2 mend
    check "its pods have lived on" reaches node1 node2
}

test_node_faults() {
    kill_recorded $A node1-kubelet node2-containerd
    check "status tells that something of a node was killed" tells_killed_node
    check "up starts what is missing" dev $A up --bare
    check "the pods live on" some_pods $A
    test_cut
    check "a node is killed" dev $A node node3 kill
    check "kubectl still works" dev $A kubectl get nodes
    check "and started again" dev $A node node3 start
    check "the node is Ready again" dev $A kubectl wait --for=condition=Ready node/node3 --timeout=60s
    # The Node may still be Ready from before the kill, while the new kubelet does not listen yet.
    check "its kubelet answers" wait_for 30 "the kubelet of node3" kubelet_answers node3
    check "pods run again" dev $A kubectl rollout status deployment/pods --timeout=90s
    check "down" dev $A down
    check "nothing is left" nothing_left $A
}

cleanup() {
    for instance in $A $B; do dev "$instance" down >/dev/null 2>&1 || true; done
}

trap cleanup EXIT
test_ordinary_life
test_services_and_volumes
test_disks
test_changed_images
test_two_instances
test_kills
test_half_finished
test_node_faults
finish
