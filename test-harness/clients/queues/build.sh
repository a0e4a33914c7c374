#!/bin/bash
# Fetches the job queues' libraries, unless they are in the cache. The last line that it prints is their folder.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

cd "$ROOT/test-harness/clients/queues"
folder=$CACHE/queues
sources=$(cat build.sh requirements.txt package*.json - <<<"$NODE_PACKAGE" | sha256sum)
if [ "$(cat "$folder/sources" 2>/dev/null)" != "$sources" ]; then
    step "Job queues"
    python3 -c 'import ensurepip' 2>/dev/null || install_packages python3-venv
    python3 -m venv "$folder/python"
    "$folder/python/bin/pip" install --quiet --disable-pip-version-check -r requirements.txt
    ensure_conda "$NODE_PACKAGE"
    ln -sfn "$(conda_folder "$NODE_PACKAGE")" "$folder/node"
    cp package*.json "$folder"
    (cd "$folder" && PATH=$folder/node/bin:$PATH npm ci --loglevel=error --ignore-scripts --no-audit --no-fund)
    echo "$sources" >"$folder/sources"
    step_done
fi
printf '\n%s\n' "$folder"
