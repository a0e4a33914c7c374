# shellcheck shell=bash
# Tests of the operator's image and of the release. Their scripts are in test-harness/release.

# test_image: Nehalem, of 2008, has no AVX. So it can't run machine code that the JVM made for the CPU that built the image.
test_image() {
    local folder
    ensure_packages qemu-x86_64-static qemu-user-static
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
    ensure_packages qemu-x86_64-static qemu-user-static
    "$ROOT/test-harness/release/image-test.sh" "$dist/image-amd64.tar" --cpu Nehalem --sbom "$dist/sbom.cdx.json"
    "$ROOT/test-harness/release/image-test.sh" "$dist/image-arm64.tar" --cpu cortex-a53 --sbom "$dist/sbom-arm64.cdx.json"
    ensure_packages lua5.1 lua5.1
    ensure_helm
    HELM=$HELM "$ROOT/test-harness/release/install-test.sh" "$NAME-ipv6"
}
