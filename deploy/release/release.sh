#!/bin/bash
# release.sh [--check] IMAGE: makes everything that people install, in the folder dist. --check only checks the arguments and the system.
# It needs Debian, Maven, python3-yaml and JDK 25 in JAVA_HOME, but no root, Docker or Kubernetes. It uses no cached image, so a release has
# the security updates of its day.
# shellcheck source=deploy/image/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../image/common.sh"

# release_image ARCHITECTURE SBOM_FILE
release_image() {
    local layers=$WORK/$1
    echo "Image for $1: Debian and Java"
    "$RECIPE/system.sh" "$1" "$layers"
    echo "Image for $1: the operator"
    "$RECIPE/operator.sh" "$1" "$layers" --sbom
    echo "Image for $1: training run$([ ! -e "$layers/qemu" ] || echo " under qemu, which takes minutes")"
    "$RECIPE/train.sh" "$1" "$layers"
    "$RECIPE/pack.sh" "$1" "$layers" "$IMAGE"
    "$CHECKOUT/deploy/release/sbom.py" "$layers" "$layers"/{libraries,mover}.cdx.json "$IMAGE" >"$DIST/$2"
    mv "$layers/image.tar" "$DIST/image-$1.tar"
    rm -rf "$layers"
}

release_libraries() {
    local repository=file://$DIST/maven
    echo "Libraries"
    ship_maven -P release -pl bom,operator-app,custom-resources,test-harness/sim -am deploy -Dmaven.install.skip \
        "-DaltDeploymentRepository=dist::$repository"
    tar -C "$DIST" --owner=0 --group=0 --remove-files -czf "$DIST/maven.tgz" maven
}

only_check=""
if [ "${1:-}" = --check ]; then only_check=yes && shift; fi
IMAGE=${1:-}
[[ $# = 1 && $IMAGE =~ ^[a-z0-9][a-z0-9._:/-]*:[A-Za-z0-9._-]+$ ]] ||
    fail "'$*' is no image; allowed is REPOSITORY:TAG, such as example.com/valkey-operator:v0.11.0"
command -v apt-get >/dev/null || fail "this is not Debian (no apt-get); deploy/Dockerfile builds the image on other systems"
[ -z "$only_check" ] || exit 0

WORK=$(mktemp -d)
trap 'rm -rf "$WORK"' EXIT
# The folder dist appears only when it is complete.
DIST=$WORK/dist
mkdir "$DIST"
rm -rf "$CHECKOUT/dist"
echo "Manifests, chart, plugin"
"$CHECKOUT/deploy/release/manifests.py" "$DIST" "$IMAGE"
release_image amd64 sbom.cdx.json
release_image arm64 sbom-arm64.cdx.json
release_libraries
(cd "$DIST" && sha256sum -- *.* >SHA256SUMS)
mv -T "$DIST" "$CHECKOUT/dist"
echo "The release is in $CHECKOUT/dist"
