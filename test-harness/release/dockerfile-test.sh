#!/bin/bash
# dockerfile-test.sh ARCHIVE: builds deploy/Dockerfile with buildah, compares the result with the image in ARCHIVE, and starts it.
# No registry is asked. A minimal Debian stands in for the Debian image, and the same with this machine's JDK and Maven for Maven's.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=test-harness/local/lib/all.sh
. "$ROOT/test-harness/local/lib/all.sh"

ensure_jdk25
work=$(new_image_folder)
log=$CACHE/log/dockerfile.log
mkdir -p "$CACHE/log"
trap 'rm -rf --one-file-system "$work"' EXIT

# With a store of its own. Its mounts are in a namespace, so that none is left when it is killed.
buildah() {
    TMPDIR=$work unshare --mount buildah --root "$work/store" --runroot "$work/run" --storage-driver "$driver" "$@" >>"$log" 2>&1 ||
        die "buildah $1 failed (see $log): $(tail -5 "$log")"
}

# fill_debian FOLDER: as in Debian's own image, there is apt, and there are no package lists.
fill_debian() {
    local sources
    # shellcheck disable=SC2016 # a field of apt
    sources=$(apt-get indextargets --no-release-info --format '$(SITE)' | sort -u |
        sed -nE "s|.*/debian/?$|deb & $DEBIAN_STABLE main|p; s|.*/debian-security/?$|deb & $DEBIAN_STABLE-security main|p")
    unshare --mount mmdebstrap --variant=apt --dpkgopt=force-unsafe-io "$DEBIAN_STABLE" "$1/image.tar" "$sources" >>"$log" 2>&1 ||
        die "mmdebstrap failed (see $log)"
}

: >"$log"
# The kernel can't put an overlay on another, as inside a container.
if [ "$(stat -f -c %T "$work")" = overlayfs ]; then driver=vfs; else driver=overlay; fi

step "Stand-ins"
debian=$(image_folder stand-in "$DEBIAN_STABLE" "$(declare -f fill_debian)")
ensure_local_image "$debian" fill_debian
mkdir "$work/context"
ln "$debian/image.tar" "$work/context"
cp -rL "$(dirname "$(readlink -f "$(command -v mvn)")")/.." "$work/context/maven"
printf 'FROM scratch\nADD image.tar /\n' >"$work/debian"
printf 'FROM docker.io/library/debian:%s-slim\nCOPY maven /maven\nENV JAVA_HOME="%s" PATH=/maven/bin:/usr/bin\n' \
    "$DEBIAN_STABLE" "$JAVA_HOME" >"$work/maven"
buildah build --pull-never -f "$work/debian" -t "docker.io/library/debian:$DEBIAN_STABLE-slim" "$work/context"
buildah build --pull-never -f "$work/maven" -t docker.io/library/maven:3.10-eclipse-temurin-25 "$work/context"
step_done

step "Dockerfile"
mkdir -p "$HOME/.m2"
volumes=(--volume "$HOME/.m2:/root/.m2")
# Debian's JDK has parts outside its home.
for folder in "$JAVA_HOME" "$CACHE/jdk25" /etc/java-25-openjdk /etc/ssl/certs/java; do
    [ ! -d "$folder" ] || volumes+=(--volume "$folder:$folder:ro")
done
buildah build --pull-never --isolation chroot "${volumes[@]}" -f "$ROOT/deploy/Dockerfile" -t localhost/operator "$ROOT"
buildah push --disable-compression localhost/operator "oci-archive:$work/built.tar"
step_done
"$ROOT/test-harness/release/image-test.sh" "$work/built.tar" --like "$1"
