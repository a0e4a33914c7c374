# shellcheck shell=bash
# What the steps of the image's recipe share. The steps are system.sh, operator.sh and train.sh. Each takes an architecture and a
# folder, and none needs root. Together they fill the folder with the layers base, runtime, libraries and operator.
# deploy/Dockerfile copies those into an image, and pack.sh makes an archive of them.
# shellcheck disable=SC2034 # the steps use the variables

set -euo pipefail
shopt -s inherit_errexit
umask 022

RECIPE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
CHECKOUT=${RECIPE%/deploy/image}
SUITE=trixie
OPERATOR_HOME=opt/valkey-operator
FILE_TIME=1796083200 # 2026-12-01. The AOT cache is valid only for jars with the time that it remembers.

fail() {
    echo "${0##*/}: $*" >&2
    exit 1
}

# begin_step ARCHITECTURE FOLDER: sets ARCHITECTURE, TARGET, and WORK, a folder that is removed at the end.
begin_step() {
    [ $# -ge 2 ] || fail "usage: ${0##*/} amd64|arm64 FOLDER"
    ARCHITECTURE=$1
    [[ $ARCHITECTURE = @(amd64|arm64) ]] || fail "the architecture is '$ARCHITECTURE'; allowed are amd64 and arm64"
    mkdir -p "$2"
    TARGET=$(cd "$2" && pwd)
    WORK=$(mktemp -d "$TARGET/work.XXXXXX")
    trap 'rm -rf "$WORK"' EXIT
}

# ship_maven ARGUMENT...: builds in WORK/maven, without linters and tests.
# Maven lives for seconds, so the optimising JIT and a concurrent collector would only cost it time.
ship_maven() {
    local options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn256m -Djansi.noreset=true
        --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED)
    MAVEN_OPTS="${options[*]} ${MAVEN_OPTS:-}" timeout --foreground 1800 \
        mvn -B -ntp -q -f "$CHECKOUT/pom.xml" "-Dship.directory=$WORK/maven" "$@" >&2 ||
        fail "Maven failed with JAVA_HOME='${JAVA_HOME:-}'"
}

# cpu_name ARCHITECTURE: the name that the kernel and qemu have for it.
cpu_name() {
    if [ "$1" = amd64 ]; then echo x86_64; else echo aarch64; fi
}

# loader_of ARCHITECTURE ROOT: sets LOADER to the words that run a program with the libraries of a Debian unpacked in ROOT.
loader_of() {
    local libraries
    libraries=$2/usr/lib/$(cpu_name "$1")-linux-gnu
    LOADER=("$libraries"/ld-linux-*.so.? --inhibit-cache --library-path "$libraries")
}

# own_apt ARGUMENT...: apt-get with the sources and lists in WORK. It uses this machine's proxies, and changes nothing of it.
own_apt() {
    timeout --foreground 900 apt-get -qq -c "$WORK/apt/apt.conf" "$@"
}

# mirror_of ARCHIVE: where this machine's apt gets "debian" or "debian-security", or nothing.
mirror_of() {
    # shellcheck disable=SC2016 # a field of apt
    apt-get indextargets --no-release-info --format '$(SITE)' | awk -v end="/$1/?\$" '$0 ~ end && !found++'
}

# read_package_lists ARCHITECTURE...: those of SUITE, and of its security updates if the machine's mirror has them.
read_package_lists() {
    local mirror security signed="[signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages]"
    mirror=$(mirror_of debian)
    security=$(mirror_of debian-security)
    [ "$mirror" ] || fail "apt's sources name no Debian mirror. On other systems than Debian, build with deploy/Dockerfile."
    mkdir -p "$WORK"/apt/{lists,archives}/partial
    cat >"$WORK/apt/apt.conf" <<EOF
#clear APT::Update;
#clear APT::Architectures;
APT { Architectures "$(IFS=, && echo "$*")"; Sandbox::User "$(id -un 2>/dev/null || echo root)"; Update::Error-Mode any; };
Acquire { Retries 2; GzipIndexes false; };
Dir::State { lists "$WORK/apt/lists"; status /dev/null; };
Dir::Cache "$WORK/apt" { pkgcache pkgcache.bin; srcpkgcache ""; };
Dir::Etc { sourcelist "$WORK/apt/sources.list"; sourceparts /dev/null; preferences /dev/null; preferencesparts /dev/null; };
APT::Default-Release "";
EOF
    printf 'deb %s %s %s main\n' "$signed" "$mirror" $SUITE "$signed" "$security" $SUITE-security >"$WORK/apt/sources.list"
    if [ -z "$security" ] || ! own_apt update; then
        sed -i 2d "$WORK/apt/sources.list"
        own_apt update || fail "the package lists of Debian $SUITE can't be read from $mirror"
        echo "warning: apt's sources lead to no $SUITE-security, so the image lacks the updates since Debian's last point release" >&2
    fi
}

# unpack ARCHITECTURE ROOT PACKAGE...: unpacks the newest versions, without their dependencies. The files stay in ROOT.debs.
unpack() {
    local architecture=$1 root=$2
    shift 2
    mkdir -p "$root" "$root.debs"
    (cd "$root.debs" && own_apt download "${@/%/:$architecture}") || fail "these packages for $architecture can't be downloaded: $*"
    printf '%s\0' "$root.debs"/*.deb | xargs -0 -P 2 -I {} dpkg-deb --extract {} "$root"
}

# unpack_jdk ARCHITECTURE ROOT: Debian's JDK with the libraries that it needs. Its home is ROOT/jdk.
unpack_jdk() {
    local link
    unpack "$1" "$2" openjdk-25-{jdk,jre}-headless libc6 libgcc-s1 libstdc++6 zlib1g
    # The packages link their configuration to /etc.
    find "$2" -type l -lname '/*' | while read -r link; do ln -sfnr "$2$(readlink "$link")" "$link"; done
    ln -s "usr/lib/jvm/java-25-openjdk-$1" "$2/jdk"
}

# fetch_qemu ARCHITECTURE FILE: a static program that runs the programs of that architecture on this machine.
fetch_qemu() {
    local program
    program=./usr/bin/qemu-$(cpu_name "$1")
    (cd "$WORK" && own_apt download qemu-user) || fail "the package qemu-user can't be downloaded"
    dpkg-deb --fsys-tarfile "$WORK"/qemu-user_*.deb | tar -C "$WORK" -x "$program"
    mv "$WORK/$program" "$2"
}

set_times() {
    find "$@" -exec touch -h -d "@$FILE_TIME" {} +
}
