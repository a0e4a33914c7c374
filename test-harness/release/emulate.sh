#!/bin/bash
# emulate.sh ARCHIVE FOLDER: unpacks the operator's image for arm64 into FOLDER, and runs it under qemu with KUBECONFIG, for up to
# 10 minutes. FOLDER/pid has the process to end.
set -euo pipefail
archive=$1 root=$2

blob() { tar -xOf "$archive" "blobs/sha256/${1#sha256:}"; }

mkdir "$root"
echo $$ >"$root/pid"
manifest=$(blob "$(tar -xOf "$archive" index.json | jq -r '.manifests[0].digest')")
for layer in $(jq -r '.layers[].digest' <<<"$manifest"); do blob "$layer" | gzip -dcf | tar -C "$root" -x; done
mapfile -t command < <(blob "$(jq -r .config.digest <<<"$manifest")" | jq -r '.config.Entrypoint[]')
cp "$(command -v qemu-aarch64-static)" "$root/qemu"
install -m 644 "$KUBECONFIG" "$root/kubeconfig"
# shellcheck disable=SC2016 # the inner shell's parameters
KUBECONFIG=/kubeconfig RUST_LOG=info exec unshare --mount sh -c 'mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" &&
    exec timeout 600 chroot --userspec=65532:65532 "$0" /qemu "$@"' "$root" "${command[@]}"
