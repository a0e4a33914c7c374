#!/bin/bash
# Fetches valkey-py alone, unless it is in the cache. The last line that it prints is the folder to import it from.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

release=$(grep '^valkey==' "$ROOT/test-harness/clients/requirements.txt")
folder=$CACHE/${release/==/-py-}
if [ ! -d "$folder/valkey" ]; then
    python3 -c 'import pip' 2>/dev/null || install_packages python3-pip
    python3 -m pip install --quiet --disable-pip-version-check --upgrade --target "$folder" "$release"
fi
printf '\n%s\n' "$folder"
