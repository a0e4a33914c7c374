# shellcheck shell=bash
# Takes a node off the network. Packets are dropped without an answer, so connections to it hang and are not closed.

KUBELET_PORT=10250

# kubelet_gate NODE: the address at which its kubelet calls the API server. All kubelets share one network namespace, so only
# this address tells their connections apart.
kubelet_gate() {
    echo "127.0.1.${1#node}"
}

# pod_networks NODE: prints one process of each pod's network namespace.
pod_networks() {
    local pid shared namespace
    shared=$(stat -Lc %i "/run/netns/$ID")
    for pid in $(group_processes "$1"); do
        if namespace=$(stat -Lc %i "/proc/$pid/ns/net" 2>/dev/null) && [ "$namespace" != "$shared" ]; then echo "$namespace $pid"; fi
    done | sort -uk1,1 | cut -d' ' -f2
}

# cut_off NODE alive|dead: the pods of a living node still reach each other, and this machine, from which kubelet probes them.
cut_off() {
    local node=$1 family=ip machine=${POD_NETWORK%/*} pid pids near=""
    [ "$IP_VERSION" = 4 ] || family=ip6
    mapfile -t pids < <(pod_networks "$node")
    if [ "$2" = alive ]; then
        near=${machine%0}1$(for pid in "${pids[@]}"; do
            nsenter --net --target "$pid" ip -o "-$IP_VERSION" addr show scope global | awk '{ sub("/.*", "", $4); printf ", %s", $4 }' || true
        done)
    fi
    in_network nft -f - <<EOF
table inet cut-$node
flush table inet cut-$node
table inet cut-$node {
    chain input {
        type filter hook input priority 0
        ip daddr $(kubelet_gate "$node") drop
        ip saddr $(kubelet_gate "$node") drop
        $family daddr $NODE_NETWORK${node#node} tcp dport $KUBELET_PORT drop
        $family saddr $NODE_NETWORK${node#node} tcp sport $KUBELET_PORT drop
    }
}
EOF
    for pid in "${pids[@]}"; do
        # A pod may end meanwhile.
        nsenter --net --target "$pid" nft -f - <<EOF || ! look_up "$pid" || die "node: the network of a pod on $node can't be cut"
table inet cut-node
flush table inet cut-node
table inet cut-node {
    chain input { type filter hook input priority 0; policy drop; iifname lo accept; ${near:+$family saddr { $near \} accept;} }
    chain output { type filter hook output priority 0; policy drop; oifname lo accept; ${near:+$family daddr { $near \} accept;} }
}
EOF
    done
}

# mend NODE: ends cut_off, if there was one.
mend() {
    local pid
    in_network nft "table inet cut-$1; delete table inet cut-$1"
    for pid in $(pod_networks "$1"); do
        nsenter --net --target "$pid" nft "table inet cut-node; delete table inet cut-node" || ! look_up "$pid" ||
            die "node: the network of a pod on $1 can't be mended"
    done
}
