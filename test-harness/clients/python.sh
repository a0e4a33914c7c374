#!/bin/bash
# Fetches valkey-py and redis-py alone, unless they are in the cache. The last line that it prints is the folder to import them from.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

mapfile -t releases < <(grep -hE '^(valkey|redis)==' "$ROOT"/test-harness/clients/{writers,queues}/requirements.txt)
folder=$CACHE/python-clients
if [ "$(cat "$folder/releases" 2>/dev/null)" != "${releases[*]}" ]; then
    python3 -c 'import pip' 2>/dev/null || install_packages python3-pip
    rm -rf "$folder"
    python3 -m pip install --quiet --disable-pip-version-check --target "$folder" "${releases[@]}"
    echo "${releases[*]}" >"$folder/releases"
fi
printf '\n%s\n' "$folder"
