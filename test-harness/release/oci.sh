# shellcheck shell=bash
# Reads OCI archives and runs what they hold, without a container runtime. Running needs root.

# blob_of ARCHIVE DIGEST
blob_of() {
    tar -xOf "$1" "blobs/sha256/${2#sha256:}"
}

manifest_of() {
    blob_of "$1" "$(tar -xOf "$1" index.json | jq -r '.manifests[0].digest')"
}

config_of() {
    blob_of "$1" "$(manifest_of "$1" | jq -r .config.digest)"
}

# unpack_image ARCHIVE ROOT
unpack_image() {
    local layer
    mkdir -p "$2"
    for layer in $(manifest_of "$1" | jq -r '.layers[].digest'); do blob_of "$1" "$layer" | gzip -dcf | tar -C "$2" -x; done
}

# exec_image ARCHIVE ROOT [WORD...]: becomes the entry point of the unpacked image, with its user and environment, for up to
# 10 minutes. The words stand before the entry point.
exec_image() {
    local config entrypoint variables
    config=$(config_of "$1" | jq .config)
    mapfile -t entrypoint < <(jq -r '.Entrypoint[]' <<<"$config")
    mapfile -t variables < <(jq -r '.Env[]' <<<"$config")
    # shellcheck disable=SC2016 # the inner shell's parameters
    exec env "${variables[@]}" unshare --mount sh -c 'mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" &&
        exec timeout 600 chroot "$@"' "$2" "--userspec=$(jq -r .User <<<"$config")" "$2" "${@:3}" "${entrypoint[@]}"
}
