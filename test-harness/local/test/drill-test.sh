#!/bin/bash
# drill-test.sh: two Kubernetes share only a bucket. The first loses its power under a writing client, and the standby in the second is promoted.
set -euo pipefail
# shellcheck source=test-harness/local/test/checks.sh
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

FIRST=drill-first
SECOND=drill-second
WORK=$(mktemp -d)
SECRET=the-drills-secret
STORE='{s3: {bucket: backups, prefix: first, endpoint: "http://10.244.0.1:9000", credentialsSecretRef: {name: s3}}}'
STARTED=()

in_background() {
    "$@" >>"$WORK/log" 2>&1 &
    STARTED+=($!)
}

# The store belongs to neither instance. Each reaches it through a socket file.
start_store() {
    local port=$((20000 + RANDOM % 8000))
    ensure_conda "$MINIO"
    mkdir -p "$WORK/data/backups"
    in_background env HOME="$WORK" MINIO_ROOT_USER=$SECRET MINIO_ROOT_PASSWORD=$SECRET MINIO_UPDATE=off MINIO_BROWSER=off \
        "$(conda_folder "$MINIO")/bin/minio" server "$WORK/data" --address "127.0.0.1:$port"
    in_background socat "UNIX-LISTEN:$WORK/store,fork" "TCP:127.0.0.1:$port"
}

# region INSTANCE FIELDS: an instance with the operator, and the cluster orders with these further fields.
region() {
    dev "$1" up
    dev "$1" kubectl delete valkeycluster sample -n default
    in_background ip netns exec "valkey-operator-$1" socat TCP-LISTEN:9000,bind=10.244.0.1,reuseaddr,fork "UNIX-CONNECT:$WORK/store"
    dev "$1" kubectl create secret generic s3 -n default --from-literal=AWS_ACCESS_KEY_ID=$SECRET --from-literal=AWS_SECRET_ACCESS_KEY=$SECRET
    dev "$1" kubectl apply -n default -f - <<EOF
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata: {name: orders}
spec: {mode: Standalone, configRef: small, storage: {size: 1Gi}, $2}
EOF
}

await() {
    dev "$1" kubectl wait valkeycluster/orders -n default --for="$2" --timeout=240s
}

# Notes the time at which each number was acknowledged.
write() {
    local number
    dev $FIRST valkey-cli default/orders -r 1200 -i 0.1 incr count | while read -r number; do echo "$number $(now_ms)"; done >"$WORK/writes"
}

has_written() {
    [ "$(wc -l <"$WORK/writes")" -ge "$1" ]
}

count_lost_writes() {
    local begin kept acknowledged last
    begin=$(now_ms)
    dev $SECOND kubectl patch valkeycluster orders -n default --type merge -p '{"spec":{"bootstrap":{"restore":{"follow":false}}}}'
    await $SECOND condition=Available
    echo "the standby took writes $(seconds_since "$begin") s after the promotion" >"$WORK/result"
    await $SECOND condition=Ready
    kept=$(($(dev $SECOND valkey-cli default/orders incr count) - 1))
    read -r acknowledged last < <(grep -E '^[0-9]+ [0-9]+$' "$WORK/writes" | tail -1)
    awk -v kept="$kept" -v all="$acknowledged" -v last="$last" \
        '$1 == kept { print "of " all " writes, the last " all - kept " were lost, which came in " (last - $2) / 1000 " s" }' "$WORK/writes" >>"$WORK/result"
    cat "$WORK/result"
    # A slow machine must not fail the test, so it allows a third of the writes. One more write may have been applied than acknowledged.
    [ $((3 * kept)) -ge $((2 * acknowledged)) ] && [ "$kept" -le $((acknowledged + 1)) ]
}

cleanup() {
    for instance in $FIRST $SECOND; do dev "$instance" down >/dev/null 2>&1 || true; done
    kill "${STARTED[@]}" 2>/dev/null || true
    wait
    rm -rf "$WORK"
}

trap cleanup EXIT
start_store
touch "$WORK/writes" "$WORK/result"
check "the first region" region $FIRST "backup: {store: $STORE, schedule: '@daily', continuous: true}"
check "the second region" region $SECOND "bootstrap: {restore: {store: $STORE, follow: true}}"
check "the first cluster serves" await $FIRST condition=Ready
check "the standby follows" await $SECOND 'jsonpath={.status.restore.state}=Following'
in_background write
check "a client writes" wait_for 120 "300 writes" has_written 300
check "the power of the first region is cut" dev $FIRST node all kill
check "the promoted standby has all but the last writes" count_lost_writes
sed 's/^/          /' "$WORK/result"
finish
