#!/bin/bash
# Fetches and builds the clients, unless they are in the cache. The last line that it prints is their folder.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

ensure_packages dnsmasq dnsmasq-base
cd "$ROOT/test-harness/clients/writers"
folder=$CACHE/clients
sources=$(cat ./*.* | sha256sum)
if [ "$(cat "$folder/sources" 2>/dev/null)" != "$sources" ]; then
    ensure_jdk25
    ensure_go
    step "Clients"
    python3 -c 'import ensurepip' 2>/dev/null || install_packages python3-venv
    unpack_debian bookworm "$folder/exporter" prometheus-redis-exporter
    python3 -m venv "$folder/python"
    "$folder/python/bin/pip" install --quiet --disable-pip-version-check -r requirements.txt
    "$GO" build -trimpath -buildvcs=false -o "$folder/go-redis" .
    rm -rf "$folder/java"
    maven -q -f "$PWD/lettuce.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
        "-DoutputDirectory=$folder/java"
    "$JAVA_HOME/bin/javac" -cp "$folder/java/*" -d "$folder/java" LettuceWriter.java
    echo "$sources" >"$folder/sources"
    step_done
fi
printf '\n%s\n' "$folder"
