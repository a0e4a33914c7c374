#!/bin/bash
# install-test.sh INSTANCE: uses the folder dist as people would. HELM names the program.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
dev=(./dev --name "$1")
export VALKEY_OPERATOR_DNS_DOMAIN=example.test VALKEY_OPERATOR_IPV6=yes
work=$(mktemp -d)
trap '"${dev[@]}" down; rm -rf "$work"' EXIT

kubectl() { "${dev[@]}" kubectl "$@"; }

# scales_to SHARDS: shows that an operator looks after the sample, and that its data is still there.
scales_to() {
    kubectl scale valkeycluster/sample --replicas="$1"
    kubectl wait valkeycluster/sample --for=jsonpath='{.status.shards}'="$1" --timeout=300s
    kubectl wait valkeycluster/sample --for=condition=Ready --timeout=300s
    [ "$("${dev[@]}" valkey-cli default/sample get greeting)" = hello ]
}

# health: what the script for Argo CD says of the sample.
health() {
    {
        kubectl get valkeycluster/sample -o go-template='obj = {metadata = {generation = {{.metadata.generation}} },
            status = {state = "{{.status.state}}", observedGeneration = {{.status.observedGeneration}} } }'
        echo " print((function() $(sed -n '/_ValkeyCluster:/,/^resource/{/^  /p}' deploy/argocd-health.yaml) end)().status)"
    } | lua5.1 -
}

(cd dist && sha256sum --quiet -c SHA256SUMS)
"${dev[@]}" up --bare
"${dev[@]}" load-image dist/image-amd64.tar

test-harness/release/helm-test.sh "$1" dist/valkey-operator-*.tgz
[ "$(kubectl get valkeycluster/sample -o jsonpath='{.status.endpoint}')" = sample.default.svc.example.test:6379 ]
[[ $(kubectl get pods -o jsonpath='{.items[*].status.podIPs[*].ip}') =~ ^[0-9a-f:\ ]+$ ]]

echo "== Two files"
kubectl apply -f dist/crds.json -f dist/operator.yaml 2>/dev/null
kubectl diff -f dist/crds.yaml # fails if the API server reads the two forms differently
scales_to 3

echo "== A primary dies"
primary=$(kubectl get pods -l valkey.gomomento.com/role=primary -o jsonpath='{.items[0].metadata.name}')
kubectl exec "$primary" -- busybox killall -TERM valkey-server || true # the container ends under it
kubectl wait "valkeynode/$primary" --for=delete --timeout=300s
scales_to 3

echo "== The columns of v0.6"
kubectl apply -f dist/crds-v06-columns.yaml
sleep 2 # the API server takes up a CRD a moment later
[ "$(kubectl get valkeyclusters | xargs)" = "NAME CONFIG SHARDS REPLICAS STATE sample small 3 1 Active" ]
kubectl get valkeynodes | grep -cE '^sample-\S+ +sample +\S+:9.1.2 +Active$'
kubectl delete -f dist/operator.yaml

echo "== The health check for Argo CD"
[ "$(health)" = Healthy ]
kubectl scale valkeycluster/sample --replicas=4
[ "$(health)" = Progressing ]

echo "== The image for arm64, under qemu"
"${dev[@]}" run test-harness/release/emulate.sh dist/image-arm64.tar "$work/arm64" >"$work/arm64.log" &
scales_to 4
kill "$(cat "$work/arm64/pid")"
wait $! || true # it was killed
grep -c 'slot migration issued' "$work/arm64.log"

echo "== Kustomize, from the last commit"
kubectl apply -k "file://$PWD//deploy?ref=$(git rev-parse HEAD)"
scales_to 2

# runs_example: builds the example in the work folder, with none of this project's libraries that an earlier run has left.
runs_example() {
    rm -rf "$work/target"
    maven -f "$work/pom.xml" test dependency:copy-dependencies
    "$JAVA_HOME/bin/java" -cp "$work/target/classes:$work/target/dependency/*" example.embedding.Simulation | grep -ic active
    rm -r "$work/m2/com/gomomento"
}

maven() { "${dev[@]}" maven -q "-Dmaven.repo.local=$work/m2" "$@"; }

echo "== The example, with libraries from a git URL"
cp -r "$HOME/.m2/repository" "$work/m2"
rm -rf "$work/m2/com/gomomento"
mkdir "$work/src"
cp -r examples/embedding/src/{main,test} "$work/src"
find "$work/src/test" -name '*.java' ! -name FailoverTest.java -delete
cp examples/embedding/standalone.xml "$work/pom.xml"
git clone -q "file://$PWD" "$work/clone"
maven -f "$work/clone/pom.xml" -pl bom,logging,valkey-adapter,custom-resources,test-harness/sim -am install -DskipUnitTests
runs_example

echo "== The example, with the libraries of the release"
tar -C "$work" -xzf dist/maven.tgz
runs_example
echo 'void main() { IO.println(new com.gomomento.valkey.operator.core.plan.MadeUpCluster(3, 1).killed(0, 0).explain()); }' >"$work/Ask.java"
"$JAVA_HOME/bin/java" -cp "$work/target/dependency/*:$(find "$work/maven" -name '*-fixtures.jar')" "$work/Ask.java" | grep -c election
