#!/bin/bash
# helm-test.sh INSTANCE CHART: installs and upgrades the chart in a running instance without an operator, which has the chart's
# image. HELM names the program. It leaves the CRDs, and the sample with two shards and the key "greeting".
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
dev=(./dev --name "$1")
chart=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'echo "helm-test.sh: line $LINENO failed: $BASH_COMMAND" >&2' ERR

kubectl() { "${dev[@]}" kubectl "$@"; }
helm() { "${dev[@]}" run "$HELM" -n valkey-operator "$@"; }
operator() { kubectl -n valkey-operator "$@"; }
may() { kubectl auth can-i "$@" --as=system:serviceaccount:valkey-operator:valkey-operator 2>/dev/null || true; }

# eventually COMMAND...
eventually() {
    local end=$((SECONDS + 120))
    until "$@"; do
        [ $SECONDS -lt $end ] || return 1
        sleep 1
    done
}

pods_show() { [[ $(operator get pods) =~ $1 ]]; }
message_has() { [[ $(kubectl get valkeycluster/sample -o jsonpath='{.status.message}') == *"$1"* ]]; }
has_metrics() {
    [[ $(kubectl get --raw /api/v1/namespaces/valkey-operator/services/valkey-operator-metrics:metrics/proxy/metrics) == *valkey_operator_* ]]
}
still_runs() { [ "$(operator get "$1" -o jsonpath='{.status.phase}{.metadata.deletionTimestamp}')" = Running ]; }
admit() { kubectl patch valkeyconfig/small --type=merge -p "{\"spec\": {\"namespaceSelector\": $1}}"; }

echo "== Helm: a first install"
helm install valkey "$chart" --create-namespace --wait
image=$(operator get deployment/valkey-operator -o jsonpath='{.spec.template.spec.containers[0].image}')
kubectl apply -f deploy/samples/cluster-3x1.yaml
kubectl wait valkeycluster/sample --for=condition=Ready --timeout=300s
"${dev[@]}" valkey-cli default/sample set greeting hello
helm uninstall valkey --wait
operator wait pods --all --for=delete --timeout=120s

echo "== Helm: from the earlier chart to an image that can't be pulled"
test-harness/release/earlier-chart.sh "$work" "$image"
helm install valkey "$work/valkey-operator" --set logLevel=debug --wait
old=$(operator get pods -o name)
kubectl apply -f deploy/crds/ # the install has put the earlier CRDs in place, and an upgrade changes none
helm upgrade valkey "$chart" --reuse-values --set image=unpublished.invalid/absent:1
eventually pods_show ImagePull
still_runs "$old"

echo "== Helm: and to an operator that crashes at start"
operator set env deployment/valkey-operator JAVA_TOOL_OPTIONS=-Xrubbish
helm upgrade valkey "$chart" --reuse-values --set "image=$image"
eventually pods_show 'CrashLoopBackOff|Error +[1-9]'
sleep 10 # minReadySeconds
still_runs "$old"
operator set env deployment/valkey-operator JAVA_TOOL_OPTIONS-

echo "== Helm: one namespace, and the options that need no other CRDs"
helm upgrade valkey "$chart" --reset-then-reuse-values --wait --set watchNamespace=default,monitoring.metricsPort=8080 \
    --set resources.limits.memory=1Gi,networkPolicy.enabled=true,commonLabels.team=cache,priorityClassName=system-cluster-critical
operator rollout status deployment/valkey-operator --timeout=120s
operator wait "$old" --for=delete --timeout=120s
[ "$(operator get pods -l team=cache -o jsonpath='{.items[0].spec.containers[0].env[*].value}')" = debug ]
[ "$(may list secrets -n kube-system)" = no ]
eventually has_metrics

echo "== Helm: with rights in one namespace, the operator reads that Namespace's labels"
admit '{"matchLabels": {"team": "shop"}}'
eventually message_has 'of its namespaceSelector'
kubectl label namespace default team=shop
kubectl scale valkeycluster/sample --replicas=2
kubectl wait valkeycluster/sample --for=jsonpath='{.status.shards}'=2 --timeout=300s
kubectl wait valkeycluster/sample --for=condition=Ready --timeout=300s
[ "$("${dev[@]}" valkey-cli default/sample get greeting)" = hello ]
admit null
helm uninstall valkey --wait
