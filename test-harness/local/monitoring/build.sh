#!/bin/bash
# Builds an OpenTelemetry Collector, which takes minutes the first time. The last line that it prints is its folder.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

build_monitor collector .
printf '\n%s\n' "$MONITORS"
