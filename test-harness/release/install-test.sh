#!/bin/bash
# install-test.sh INSTANCE: uses the folder dist as people would. HELM names the program.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
dev=(./dev --name "$1")
export VALKEY_OPERATOR_DNS_DOMAIN=example.test
work=$(mktemp -d)
trap '"${dev[@]}" down; rm -rf "$work"' EXIT

kubectl() { "${dev[@]}" kubectl "$@"; }
helm() { "${dev[@]}" run "$HELM" -n valkey-operator "$@"; }

# scales_to SHARDS: shows that an operator looks after the sample, and that its data is still there.
scales_to() {
    kubectl scale valkeycluster/sample --replicas="$1"
    kubectl wait valkeycluster/sample --for=jsonpath='{.status.shards}'="$1" --timeout=120s
    kubectl wait valkeycluster/sample --for=condition=Ready --timeout=120s
    [ "$("${dev[@]}" valkey-cli default/sample get greeting)" = hello ]
}

(cd dist && sha256sum --quiet -c SHA256SUMS)
"${dev[@]}" up --bare
"${dev[@]}" load-image dist/image-amd64.tar

echo "== Helm"
chart=(dist/valkey-operator-*.tgz)
helm lint --strict "${chart[0]}" --kube-version 1.30.0
helm template "${chart[0]}" --kube-version 1.30.0 --set monitoring.rules=true | grep -c ValkeyDataLost
helm install valkey "${chart[0]}" --create-namespace --wait
kubectl apply -f deploy/samples/cluster-3x1.yaml
kubectl wait valkeycluster/sample --for=condition=Ready --timeout=120s
"${dev[@]}" valkey-cli default/sample set greeting hello
[ "$(kubectl get valkeycluster/sample -o jsonpath='{.status.endpoint}')" = sample.default.svc.example.test:6379 ]
helm upgrade valkey "${chart[0]}" --set watchNamespace=default,monitoring.metricsPort=8080,resources.limits.memory=1Gi --wait
[ "$(kubectl auth can-i list secrets -n kube-system --as=system:serviceaccount:valkey-operator:valkey-operator)" = no ]
scales_to 2
helm uninstall valkey --wait

echo "== Two files"
kubectl apply -f dist/crds.yaml -f dist/operator.yaml 2>/dev/null
scales_to 3
kubectl delete -f dist/operator.yaml

echo "== Kustomize, from the last commit"
kubectl apply -k "file://$PWD//deploy?ref=$(git rev-parse HEAD)"
scales_to 2

echo "== The example, copied out"
tar -C "$work" -xzf dist/maven.tgz
mkdir "$work/src"
cp -r examples/embedding/src/main "$work/src"
cp examples/embedding/standalone.xml "$work/pom.xml"
"${dev[@]}" maven -q -U -f "$work/pom.xml" compile dependency:copy-dependencies
"$JAVA_HOME/bin/java" -cp "$work/target/classes:$work/target/dependency/*" example.embedding.Simulation | grep -ic active
echo 'void main() { IO.println(new com.gomomento.valkey.operator.core.plan.MadeUpCluster(3, 1).killed(0, 0).explain()); }' >"$work/Ask.java"
"$JAVA_HOME/bin/java" -cp "$work/target/dependency/*:$(find "$work/maven" -name '*-fixtures.jar')" "$work/Ask.java" | grep -c election
