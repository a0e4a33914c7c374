# shellcheck shell=bash
# Tests of the operator's image and of the release. Their scripts are in test-harness/release.

# ensure_qemu: puts the static qemu of Debian stable on the PATH. That of Debian 12 calls signal handlers on a misaligned stack, which
# crashes a JVM now and then.
ensure_qemu() {
    local folder=$CACHE/qemu-$DEBIAN_STABLE work
    if [ ! -d "$folder" ]; then
        step "qemu"
        work=$(mktemp -d "$folder.XXXXXX")
        unpack_debian "$DEBIAN_STABLE" "$work" qemu-user
        mkdir "$work/used"
        mv "$work"/usr/bin/qemu-{x86_64,aarch64} "$work/used"
        mv -T "$work/used" "$folder" 2>/dev/null || true # another run was faster
        rm -rf "$work"
        step_done
    fi
    export PATH=$folder:$PATH
}

# test_image: Nehalem, of 2008, has no AVX. So it can't run machine code that the JVM made for the CPU that built the image.
test_image() {
    local folder
    ensure_qemu
    folder=$(operator_folder)
    ensure_operator_image "$folder"
    "$ROOT/test-harness/release/image-test.sh" "$folder/image.tar" --cpu Nehalem
}

test_dockerfile() {
    local folder
    ensure_packages buildah buildah
    ensure_packages mmdebstrap mmdebstrap
    folder=$(operator_folder)
    ensure_operator_image "$folder"
    "$ROOT/test-harness/release/dockerfile-test.sh" "$folder/image.tar"
}

# test_release: installs what ./dev release makes, in each way, on a bare Kubernetes with IPv6 only.
# Cortex-A53 has only the first version of arm64's instructions.
test_release() {
    local dist=$ROOT/dist
    command_release "$(operator_image_name)"
    ensure_qemu
    "$ROOT/test-harness/release/image-test.sh" "$dist/image-amd64.tar" --cpu Nehalem --sbom "$dist/sbom.cdx.json"
    "$ROOT/test-harness/release/image-test.sh" "$dist/image-arm64.tar" --cpu cortex-a53 --sbom "$dist/sbom-arm64.cdx.json"
    ensure_packages lua5.1 lua5.1
    ensure_helm
    HELM=$HELM "$ROOT/test-harness/release/install-test.sh" "$NAME-ipv6"
}
