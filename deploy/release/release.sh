# shellcheck shell=bash
# ./dev release: everything that people install, in the folder dist. It needs no Kubernetes.

DIST=$ROOT/dist

# command_release [IMAGE]
command_release() {
    local image=${1:-$(operator_image_name)} version folder
    [[ $# -le 1 && $image =~ ^[a-z0-9][a-z0-9._:/-]*:[A-Za-z0-9._-]+$ ]] ||
        die "release: '$*' is no image; allowed is REPOSITORY:TAG, such as example.com/valkey-operator:0.7.0"
    require_debian_root
    ensure_tools
    ensure_jdk25
    version=$(operator_image_name)
    version=${version##*:}
    folder=$(operator_folder)
    ensure_operator_image "$folder"
    rm -rf "$DIST"
    mkdir "$DIST"
    cp "$folder/image.tar" "$DIST/image-amd64.tar"
    release_libraries
    release_arm64
    step "Manifests, chart, plugin"
    "$ROOT/test-harness/release/manifests.py" "$ROOT/deploy" "$DIST" "$image" "$version"
    tar -C "$DIST" --remove-files -czf "$DIST/valkey-operator-$version.tgz" valkey-operator
    tar -C "$ROOT/plugin" -czf "$DIST/kubectl-valkey.tgz" kubectl-valkey kubectl_complete-valkey
    (cd "$DIST" && sha256sum -- *.* >SHA256SUMS)
    step_done "$DIST"
}

release_libraries() {
    local log=$CACHE/log/release.log file
    step "Libraries, SBOM"
    rm -rf "$ROOT/operator-app/target/lib"
    maven -P release -pl bom,operator-app,test-harness/sim -am deploy -DskipUnitTests \
        -Dmaven.install.skip -Dspotless.check.skip=true "-DaltDeploymentRepository=dist::file://$DIST/maven" >"$log" 2>&1 ||
        die "the libraries do not build (see $log)"
    for file in "$ROOT"/{*,test-harness/sim}/relocation.xml; do
        maven -N deploy:deploy-file "-Dfile=$file" "-DpomFile=$file" "-Durl=file://$DIST/maven" >>"$log" 2>&1 ||
            die "$file can't be published (see $log)"
    done
    cp "$ROOT/operator-app/target/bom.json" "$DIST/sbom.cdx.json"
    tar -C "$DIST" --remove-files -czf "$DIST/maven.tgz" maven
    step_done
}

# release_arm64: with Debian's whole Java runtime and no AOT cache, because only an arm64 machine can make a small one and a cache.
release_arm64() {
    local work glide home=opt/valkey-operator java=/usr/lib/jvm/java-25-openjdk-arm64/bin/java
    step "Image for arm64"
    is_there qemu-aarch64-static || with_lock "$CACHE/apt.lock" 600 install_packages qemu-user-static
    work=$(new_image_folder)
    DEBIAN_ARCHITECTURE=arm64 unpack_debian "$OPERATOR_BASE_SUITE" "$work/base" "${OPERATOR_BASE_PACKAGES[@]}" \
        openjdk-25-jre-headless
    mkdir -p "$work/base"/{proc,dev,tmp} "$work/root"
    chmod 1777 "$work/base/tmp"
    "$ROOT/deploy/image/layers.sh" "$ROOT" "$work" "$IMAGE_TIME"
    glide=$(basename "$work/libraries/$home"/lib/valkey-glide-* -linux-x86_64.jar)
    rm "$work/libraries/$home/lib/$glide"-*
    maven -q -N dependency:copy "-Dartifact=io.valkey:valkey-glide:${glide#valkey-glide-}:jar:linux-aarch_64" \
        "-DoutputDirectory=$work/libraries/$home/lib"
    cat "$work/operator/$home"/{jvm,main}.args | sed s/linux-x86_64/linux-aarch_64/ >"$work/operator/$home/java.args"
    make_archive "$work" --name "$(operator_image_name)" --architecture arm64 --layer "$work/base" --layer "$work/libraries" \
        --layer "$work/operator" --user 65532:65532 --env MALLOC_ARENA_MAX=1 --entrypoint $java --entrypoint "@/$home/java.args"

    progress "a training run under qemu"
    cp -al "$work"/{base,libraries,operator}/. "$work/root/"
    cp "$(command -v qemu-aarch64-static)" "$work/root/qemu"
    # shellcheck disable=SC2016 # the inner shell's parameters
    unshare --mount --net sh -c 'mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" &&
        exec timeout 600 chroot --userspec=65532:65532 "$0" /qemu "$@"' "$work/root" \
        $java -Dvalkey.operator.training=true "@/$home/java.args" >"$CACHE/log/arm64.log" 2>&1 ||
        die "the operator does not run on arm64 (see $CACHE/log/arm64.log)"
    mv "$work/image.tar" "$DIST/image-arm64.tar"
    rm -rf "$work"
    step_done
}

# test_release: installs what ./dev release makes, in each way, on a bare Kubernetes with IPv6 only.
test_release() {
    command_release "$(operator_image_name)"
    is_there lua5.1 || with_lock "$CACHE/apt.lock" 600 install_packages lua5.1
    ensure_go
    step "Helm"
    CGO_ENABLED=0 "$GO" -C "$ROOT/test-harness/release/helm" build "${GO_BUILD_FLAGS[@]}" -o "$CACHE/helm" helm.sh/helm/v4/cmd/helm
    step_done
    HELM=$CACHE/helm "$ROOT/test-harness/release/install-test.sh" "$NAME-ipv6"
}
