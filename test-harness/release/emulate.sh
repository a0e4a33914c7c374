#!/bin/bash
# emulate.sh ARCHIVE FOLDER: unpacks the operator's image for arm64 into FOLDER, and runs it under qemu with KUBECONFIG, for up to
# 10 minutes. FOLDER/pid has the process to end.
set -euo pipefail
# shellcheck source=test-harness/release/oci.sh
. "$(dirname "${BASH_SOURCE[0]}")/oci.sh"
archive=$1 root=$2

mkdir "$root"
echo $$ >"$root/pid"
unpack_image "$archive" "$root"
cp "$(command -v qemu-aarch64)" "$root/qemu"
install -m 644 "$KUBECONFIG" "$root/kubeconfig"
export KUBECONFIG=/kubeconfig RUST_LOG=info
exec_image "$archive" "$root" /qemu
