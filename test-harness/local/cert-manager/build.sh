#!/bin/bash
# Builds cert-manager's controllers, which takes minutes the first time. The last line that it prints is their folder.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

cd "$ROOT/test-harness/local/cert-manager"
folder=$CACHE/cert-manager
ensure_go
step "cert-manager"
CGO_ENABLED=0 "$GO" build -trimpath -buildvcs=false -o "$folder/controllers" .
cat "$("$GO" list -m -f '{{.Dir}}' github.com/cert-manager/cert-manager)"/deploy/crds/*.yaml >"$folder/crds.yaml"
step_done
printf '\n%s\n' "$folder"
