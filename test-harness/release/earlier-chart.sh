#!/bin/bash
# earlier-chart.sh FOLDER IMAGE: makes the chart that commit 6594c212 released, as FOLDER/valkey-operator. It keeps the version of that commit.
set -euo pipefail
git -C "$(dirname "${BASH_SOURCE[0]}")/../.." archive 6594c212 deploy test-harness/release | tar -x -C "$1"
python3 "$1/test-harness/release/manifests.py" "$1/deploy" "$1" "$2" 0.7.0
