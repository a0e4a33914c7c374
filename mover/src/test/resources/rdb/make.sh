#!/bin/bash
# Lets real servers write the RDB files of this folder. Beside each file, it stores what describe.lua said of that server.
# It needs conda, and the server images of './dev test images'.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
ROOT=$(git rev-parse --show-toplevel)
# shellcheck source=test-harness/local/lib/all.sh
. "$ROOT/test-harness/local/lib/all.sh"

work=$(mktemp -d)
trap 'cli shutdown nosave 2>/dev/null || true; rm -rf "$work"' EXIT

cli() {
    in_root "$(server_folder "$(default_server)")/root" valkey-cli -s "$work/socket" "$@"
}

# start COMMAND...: with a policy under which the server saves each key's idle time or frequency.
start() {
    "$@" --port 0 --unixsocket "$work/socket" --dir "$work" --save '' --maxmemory-policy "${policy:-allkeys-lru}" >/dev/null &
    wait_for 10 "the server" test -S "$work/socket"
}

takes_a_key() {
    [ "$(cli set clustered text)" = OK ]
}

# save NAME
save() {
    cli save >/dev/null
    mv "$work/dump.rdb" "$1.rdb"
    chmod 644 "$1.rdb"
    cli shutdown nosave
    wait
}

# everything NAME COMMAND...
everything() {
    start "${@:2}"
    [ "$(cli --eval fill.lua)" = OK ]
    cli -n 3 set string 'in database 3' >/dev/null
    cli function load $'#!lua name=greetings\nredis.register_function("hello", function() return "hello" end)' >/dev/null
    cli --eval describe.lua >"$1.txt"
    save "$1"
}

for version in 6.2.6 7.2.11 7.4.7 8.6.2 8.8.0; do
    ensure_conda "redis-server=$version"
    redis=$(conda_folder "redis-server=$version")/bin/redis-server
    everything "redis-$version" "$redis"
done
for version in "${SERVER_VERSIONS[@]}"; do
    policy=allkeys-lfu everything "valkey-$version" in_root "$(server_folder "$version")/root" valkey-server
done

# A node of a cluster announces each slot before its keys.
start "$redis" --cluster-enabled yes --bind 127.0.0.1 --cluster-port 26399
cli cluster addslotsrange 0 16383 >/dev/null
wait_for 10 "the cluster" takes_a_key
save redis-cluster

# What Valkey can't hold.
start "$redis"
cli arset sparse 0 text >/dev/null
save redis-array
start "$redis"
cli vadd vectors values 2 0.5 1 element >/dev/null
save redis-vector-set

zstd --quiet --force redis-6.2.6.rdb
