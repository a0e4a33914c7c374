#!/bin/bash
# control-plane.sh NAME: etcd, the API server, the controller manager, the scheduler, kube-proxy, the cluster's DNS and its
# provisioner of volumes.
# Runs inside the instance's network namespace, and ends once the API server is ready.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=test-harness/local/lib/all.sh
. "$ROOT/test-harness/local/lib/all.sh"

# The kernel of a virtual machine may have no dummy device; a bridge without ports does the same.
make_node_addresses() {
    local i
    if [ "$IP_VERSION" = 6 ]; then
        echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad # or a new address can't be used for a second
        echo 1 >/proc/sys/net/ipv6/conf/all/forwarding
    fi
    ip link set lo up
    ip link show node0 >/dev/null 2>&1 || ip link add node0 type bridge
    ip link set node0 up
    for i in "${!ALL_NODES[@]}"; do ip addr replace "$NODE_NETWORK$((i + 1))/$NODE_PREFIX" dev node0; done
    ip "-$IP_VERSION" route replace default dev node0
    echo 1 >/proc/sys/net/ipv4/ip_forward
}

# What the operator asks of the API server, so that tests can look for refusals and for writes that should not be.
write_audit_policy() {
    cat >"$STATE/audit-policy.yaml" <<'EOF'
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: Metadata
  userGroups: ["system:serviceaccounts:valkey-operator"]
- level: None
EOF
}

start_api_server() {
    local gates=()
    if kubernetes_is_at_least 34 && ! kubernetes_is_at_least 36; then
        gates=(--feature-gates=MutatingAdmissionPolicy=true --runtime-config=admissionregistration.k8s.io/v1beta1=true)
    fi
    daemon etcd "$BIN/etcd" --data-dir "$STATE/etcd" --unsafe-no-fsync --log-level warn \
        --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 \
        --listen-peer-urls http://127.0.0.1:2380
    daemon apiserver "$BIN/kube-apiserver" --etcd-servers=http://127.0.0.1:2379 \
        --secure-port="$PORT" --bind-address="$ANY_ADDRESS" --advertise-address="$DNS_ADDRESS" \
        --tls-cert-file="$KEEP/apiserver.crt" --tls-private-key-file="$KEEP/apiserver.key" \
        --service-account-issuer=https://kubernetes.default.svc \
        --service-account-key-file="$KEEP/service-accounts.key" \
        --service-account-signing-key-file="$KEEP/service-accounts.key" \
        --token-auth-file="$KEEP/tokens.csv" --authorization-mode=Node,RBAC \
        --enable-admission-plugins=NodeRestriction --allow-privileged=true "${gates[@]}" \
        --service-cluster-ip-range="$SERVICE_NETWORK" --kubelet-preferred-address-types=InternalIP \
        --audit-policy-file="$STATE/audit-policy.yaml" --audit-log-path="$STATE/log/audit.jsonl" --audit-log-maxsize=100
}

start_controllers() {
    daemon controller-manager "$BIN/kube-controller-manager" --kubeconfig="$KEEP/controller-manager.kubeconfig" \
        --service-account-private-key-file="$KEEP/service-accounts.key" --root-ca-file="$KEEP/ca.crt" \
        --use-service-account-credentials --kube-api-qps=300 --kube-api-burst=600 --leader-elect=false --bind-address=127.0.0.1 \
        --cert-dir="$STATE/controller-manager"
    daemon scheduler "$BIN/kube-scheduler" --kubeconfig="$KEEP/scheduler.kubeconfig" \
        --leader-elect=false --bind-address=127.0.0.1 --cert-dir="$STATE/scheduler"
}

# All nodes share one network namespace, so one kube-proxy serves them. It must leave the machine's conntrack settings alone.
start_proxy() {
    local gates=()
    kubernetes_is_at_least 31 || gates=(--feature-gates=NFTablesProxyMode=true)
    daemon proxy "$BIN/kube-proxy" --kubeconfig="$ADMIN_KUBECONFIG" --proxy-mode=nftables "${gates[@]}" \
        --hostname-override=node1 --bind-address="$DNS_ADDRESS" --cluster-cidr="$POD_NETWORK" \
        --nodeport-addresses="$NODE_NETWORK"0/"$NODE_PREFIX" --oom-score-adj=0 --conntrack-max-per-core=0 \
        --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
}

# From outside the namespace, the way to the API server is a Unix socket.
start_forwarder() {
    daemon api-socket socat "UNIX-LISTEN:$STATE/api.sock,fork,unlink-early" "TCP:127.0.0.1:$PORT"
}

start_dns() {
    cat >"$STATE/Corefile" <<EOF
.:53 {
    bind $DNS_ADDRESS
    errors
    kubernetes $DNS_DOMAIN in-addr.arpa {
        kubeconfig $ADMIN_KUBECONFIG
        pods insecure
        ttl 1
    }
}
EOF
    daemon dns "$BIN/coredns" -conf "$STATE/Corefile"
}

use_instance "$1"
use_running_kubernetes
PORT=$(cat "$KEEP/port")
join_cgroup system
make_node_addresses
write_audit_policy
start_api_server
wait_for 180 "the API server (its log: $STATE/log/apiserver.log)" api_is_ready
export GOMAXPROCS=1 # as on the nodes
start_controllers
start_forwarder
start_proxy
start_dns
daemon volumes "$LOCAL/volumes.sh" "$NAME"
