#!/bin/bash
# Builds examples/clients with the libraries of test-harness/clients. The last line that it prints is the folder of the programs.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

NODE=nodejs=24.16.0

clients=$("$ROOT/test-harness/clients/build.sh" | tail -1)
examples=$ROOT/examples/clients
folder=$CACHE/examples
ensure_jdk25
ensure_go
step "Examples"
ensure_conda "$NODE"
PATH=$(conda_folder "$NODE")/bin:$PATH
mkdir -p "$folder"
cp "$examples"/app.{py,mjs} "$ROOT"/test-harness/examples/package*.json "$folder"
ln -sf "$(command -v node)" "$folder/node"
npm ci --prefix "$folder" --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error >&2
"$GO" -C "$ROOT/test-harness/clients" build -trimpath -buildvcs=false -o "$folder/app" "$examples/app.go"
"$JAVA_HOME/bin/javac" --release 17 -cp "$clients/java/*" -d "$folder" "$examples/App.java"
step_done
printf '\n%s\n' "$folder"
