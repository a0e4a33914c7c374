# shellcheck shell=bash
# The operator and the sample cluster in a running instance.

SAMPLE=$ROOT/deploy/samples/cluster-3x1.yaml
OPERATOR_NAMESPACE=valkey-operator
OPERATOR_DEPLOYMENT=deployment/valkey-operator

install_crds() {
    step "Custom resources"
    kube_apply "$ROOT/deploy/crds"
    # kubectl wait fails at once while a CRD has no conditions yet.
    wait_for 60 "the API server to take up the custom resources in deploy/crds" \
        kube wait --for=condition=Established --timeout=30s -f "$ROOT/deploy/crds"
    step_done
}

# kube_apply PATH [OPTION]...: silent but for what goes wrong.
kube_apply() {
    local output
    output=$(kube apply -f "$@" 2>&1) || die "kubectl apply -f $1: $output"
}

# install_operator ARCHIVE: or brings a running one up to date. A tag that now means another image replaces no pod by
# itself, so a changed image restarts the Deployment.
install_operator() {
    local archive=$1 result=running
    step "Operator"
    is_in_use "$archive" || load_image "$archive"
    kube_apply "$ROOT/deploy/operator.yaml" --force # replaces a Deployment with another selector
    kube -n "$OPERATOR_NAMESPACE" scale "$OPERATOR_DEPLOYMENT" --replicas=1 >/dev/null
    if ! is_in_use "$archive"; then
        kube -n "$OPERATOR_NAMESPACE" rollout restart "$OPERATOR_DEPLOYMENT" >/dev/null
        note_use "$archive"
        result="running, the new image"
    fi
    if ! (wait_for 120 "the operator" operator_runs) 2>/dev/null; then
        say "$(kube -n "$OPERATOR_NAMESPACE" get pods 2>&1)"
        kube -n "$OPERATOR_NAMESPACE" logs "$OPERATOR_DEPLOYMENT" --tail=20 || true
        die "the operator was not up within 120 s; its pods and last lines are above"
    fi
    step_done "$result"
}

# operator_runs: only pods of the newest template are left. "kubectl rollout status" would also wait for minReadySeconds after a
# first install, in which the sample can form already.
operator_runs() {
    kube -n "$OPERATOR_NAMESPACE" get "$OPERATOR_DEPLOYMENT" -o json |
        jq -e '.metadata.generation == .status.observedGeneration and
            ([.status | .replicas, .updatedReplicas, .readyReplicas] | unique) == [.spec.replicas]'
}

# sample_state: "NAMESPACE/NAME STATE MESSAGE..." of the sample's cluster.
sample_state() {
    local fields=' {.status.state} {.status.message}{end}'
    kube get -f "$SAMPLE" --ignore-not-found \
        -o jsonpath='{range .items[?(@.kind=="ValkeyCluster")]}{.metadata.namespace}/{.metadata.name}'"$fields"
}

install_sample() {
    local name state message start
    step "Sample cluster"
    kube_apply "$SAMPLE"
    start=$(now_ms)
    while true; do
        read -r name state message < <(sample_state || true) || true
        [ "${state:-}" != Active ] || break
        progress "$name: ${state:-no state yet} ${message:-}"
        [ $(($(now_ms) - start)) -lt 180000 ] ||
            die "waited 180 s for $name to become Active, in vain: ${state:-no state} ${message:-};" \
                "see ./dev$(name_option) logs and ./dev$(name_option) status"
        sleep 0.2
    done
    step_done "$name is Active"
    show_what_next "$name"
}

show_what_next() {
    local dev
    dev=./dev$(name_option)
    cat <<EOF

Try next:
  $dev valkey-cli $1 set greeting hello
  $dev valkey-cli $1 get greeting
  $dev kubectl get valkeyclusters,valkeynodes,pods -n ${1%/*}
  $dev logs -f
  $dev kubectl patch valkeycluster ${1#*/} -n ${1%/*} --type=merge -p '{"spec":{"shards":4}}'
  $dev status        $dev down        $dev help
EOF
}
