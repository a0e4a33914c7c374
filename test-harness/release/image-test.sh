#!/bin/bash
# image-test.sh ARCHIVE [--cpu MODEL] [--like ARCHIVE] [--sbom FILE]: checks what an image of the operator holds, and starts it.
#   --cpu   starts it under qemu on that CPU model
#   --like  another archive, which must have the same files and settings
#   --sbom  must list what the image holds
set -euo pipefail
# shellcheck source=test-harness/local/test/checks.sh
. "$(dirname "${BASH_SOURCE[0]}")/../local/test/checks.sh"
# shellcheck source=test-harness/release/oci.sh
. "$ROOT/test-harness/release/oci.sh"

archive=$1
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/root
unpack_image "$archive" "$root"
architecture=$(config_of "$archive" | jq -r .architecture)
if [ "$architecture" = amd64 ]; then cpu=x86_64 glide=x86_64; else cpu=aarch64 glide=aarch_64; fi

# packages FORMAT: asks the image's package database, as a scanner would.
packages() {
    dpkg-query --admindir="$root/var/lib/dpkg" --show --showformat="$1\n"
}

knows_packages() {
    local name
    for name in libc6 libstdc++6 zlib1g openjdk-25-jre-headless; do
        packages "\${Package} \${Architecture} \${db:Status-Status}" | grep -xF "$name $architecture installed" || return 1
    done
}

# Scanners know a library only by its Debian package or its jar.
every_library_has_a_package() {
    local library
    while read -r library; do
        is_in_a_jar "$root$library" || { echo "$library" && return 1; }
    done < <(find "$root" -type f -name '*.so*' -printf '/%P\n' | grep -vxFf <(cat "$root"/var/lib/dpkg/info/*.list))
}

# is_in_a_jar FILE: a jar in the same folder has the same bytes under that name.
is_in_a_jar() {
    python3 - "$1" <<'PYTHON'
import pathlib, sys, zipfile
file = pathlib.Path(sys.argv[1])
jars = map(zipfile.ZipFile, file.parent.glob("*.jar"))
sys.exit(not any(jar.read(name) == file.read_bytes() for jar in jars for name in jar.namelist() if name.endswith("/" + file.name)))
PYTHON
}

has_licences() {
    local name
    for name in $(packages "\${Package}"); do ls -L "$root/usr/share/doc/$name/copyright" || return 1; done
    ls -L "$root"/{usr/share/common-licenses/LGPL-2.1,opt/java/legal/java.base/LICENSE,opt/valkey-operator/LICENSE}
}

has_its_glide() {
    [[ $(cd "$root/opt/valkey-operator/lib" && echo valkey-glide-*) =~ ^valkey-glide-[0-9.]+-linux-$glide\.jar$ ]]
}

# starts [WORD...]: the training run uses both clients and the planner. With AOTMode=on, a cache that does not fit is an error.
starts() {
    # shellcheck disable=SC2016 # the inner shell's parameters
    JAVA_TOOL_OPTIONS="-XX:AOTMode=on -Dvalkey.operator.training=true" unshare --net \
        bash -c 'ip link set lo up && . "$0" && exec_image "$@"' "$ROOT/test-harness/release/oci.sh" "$archive" "$root" "$@"
}

# mover_says WORDS STORE [WORD...]: the mover deletes a backup in the store, as a user that the image does not know.
mover_says() {
    jq -n --argjson store "$2" '{action: "delete", backup: {name: "none", id: "none"}, $store}' >"$root/tmp/task.json"
    echo none | tee "$root"/tmp/AWS_{ACCESS_KEY_ID,SECRET_ACCESS_KEY} >/dev/null
    # shellcheck disable=SC2016 # the inner shell's parameters
    { AWS_EC2_METADATA_DISABLED=true unshare --net --mount sh -c 'ip link set lo up && mount -t proc proc "$0/proc" &&
        mount --rbind /dev "$0/dev" && exec timeout 600 chroot --userspec=4711:0 "$0" "$@"' "$root" "${@:3}" \
        /opt/java/bin/java @/opt/valkey-operator/mover.args /tmp/task.json || true; } 2>&1 | tee /dev/stderr | tail -n 1 | grep -F "$1"
}

# reads_a_volume [WORD...]: as a user that the image does not know.
reads_a_volume() {
    mkdir -p "$root/tmp/data"
    # shellcheck disable=SC2016 # the inner shell's parameters
    unshare --net --mount sh -c 'mount -t proc proc "$0/proc" && exec timeout 600 chroot --userspec=4711:0 "$0" "$@"' "$root" "$@" \
        /opt/java/bin/java -XX:AOTMode=on @/opt/valkey-operator/volume.args read /tmp/data /tmp/reading &&
        grep -x state=BLANK "$root/tmp/reading"
}

# description ARCHIVE ROOT: the names of Debian's files have versions, which may change between two builds.
description() {
    config_of "$1" | jq -S '{architecture, os} + (.config | {User, Entrypoint, Env: (.Env | sort)})'
    (cd "$2" && find . -mindepth 1 -printf '%p %y %m %U\n' | sed -E 's/\.so[.0-9]*/.so/' | sort && cat opt/valkey-operator/{java,large-fleet,mover,volume}.args)
}

is_like() {
    unpack_image "$1" "$work/other"
    diff <(description "$archive" "$root") <(description "$1" "$work/other")
}

is_listed_in() {
    local jar
    diff <(packages "\${Package} \${Version}" | sort) \
        <(jq -r '.components[] | select(.purl // "" | startswith("pkg:deb/")) | "\(.name) \(.version)"' "$1" | sort) || return 1
    grep -F "JAVA_VERSION=$(jq '.components[] | select(.name == "openjdk") | .version' "$1")" "$root/opt/java/release" || return 1
    for jar in "$root"/opt/valkey-operator/{lib,mover}/*.jar; do
        [[ ${jar##*/} = @(operator-app|valkey-operator-mover)-* ]] || grep -F "$(sha256sum <"$jar" | cut -c1-64)" "$1" || { echo "no $jar" && return 1; }
    done
    diff <(cd "$root/opt/valkey-operator/lib" && printf '%s\n' kubernetes-*.jar | sort) \
        <(jq -r '.components[] | select(.name | startswith("kubernetes-")) | "\(.name)-\(.version).jar"' "$1" | sort)
}

check "the image for $architecture rests on Debian stable" grep -x "VERSION_CODENAME=$DEBIAN_STABLE" "$root/etc/os-release"
check "its package database has glibc and Java" knows_packages
check "every native library belongs to a package or a jar" every_library_has_a_package
check "it has the licences" has_licences
check "it has GLIDE for its architecture, and no other" has_its_glide
check "the operator's class path has nothing of the mover" test "$(grep -c mover "$root/opt/valkey-operator/java.args")" = 0
check "its Java trusts public CAs, such as that of S3" grep -aq "Amazon Root CA" "$root/opt/java/lib/security/cacerts"
emulator=()
while [ $# -gt 0 ]; do
    case $1 in
        --cpu) emulator=(/qemu -cpu "$2") ;;
        --like) check "it has the files and settings of the image that ./dev makes" is_like "$2" ;;
        --sbom) check "its SBOM lists its packages, its Java and its jars" is_listed_in "$2" ;;
        *) die "image-test: no option '$1'; there are --cpu, --like and --sbom" ;;
    esac
    shift 2
done
[ ${#emulator[@]} = 0 ] || cp "$(command -v "qemu-$cpu")" "$root/qemu"
check "it starts with its AOT cache on ${emulator[2]:-this CPU}" starts "${emulator[@]}"
# The usual entry point follows these words, and the operator ignores its arguments.
check "it starts with the settings for a large fleet" starts "${emulator[@]}" /opt/java/bin/java @/opt/valkey-operator/large-fleet.args
check "its mover works on a volume" mover_says Completed '{"volume": {"claimName": "none", "path": "/tmp"}}' "${emulator[@]}"
check "its volume program starts with its AOT cache" reads_a_volume "${emulator[@]}"
# Nothing listens in its network. Under qemu, loading the SDK would take long.
[ "$architecture" != "$(dpkg --print-architecture)" ] || check "its mover has all that a request to S3 needs" \
    mover_says "can't be reached" '{"s3": {"bucket": "none", "endpoint": "https://127.0.0.1:9000", "credentialsDir": "/tmp"}}'
finish
