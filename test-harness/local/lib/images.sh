# shellcheck shell=bash
# Container images, made here because no registry is needed then: folders in, an OCI archive out, kept in the cache
# under a hash of what went in. Every image is a folder <cache>/images/<hash> with image.tar and the folder it came
# from.

IMAGE_TIME=1796083200 # of every file in every image: 2026-12-01, so that the same content gives the same image

IMAGE_RECIPES=(make_archive make_local_image add_shell unpack_debian)

# The newest patch releases that Debian has, and the suite of each. The first is the samples'. Stable's has Debian's security patches.
SERVER_VERSIONS=(9.1.2 8.1.1)
SERVER_SUITES=(forky "$DEBIAN_STABLE")

# image_folder NAME INPUT...: the folder for an image of that name, made of these words by the functions named in
# IMAGE_RECIPES (bash prints a function without its comments, so only what they do counts).
image_folder() {
    local name=$1
    shift
    {
        cat "$ROOT/deploy/image/mkimage.py"
        declare -f "${IMAGE_RECIPES[@]}"
        printf '%s\n' "$@"
    } | sha256sum | awk -v prefix="$CACHE/images/$name-" '{ print prefix substr($1, 1, 16) }'
}

# new_image_folder: one to make an image in, which is moved to its name when it is complete.
new_image_folder() {
    mkdir -p "$CACHE/images"
    mktemp -d "$CACHE/images/work.XXXXXX"
}

# make_archive FOLDER ARGUMENT...: mkimage.py's archive as FOLDER/image.tar.
make_archive() {
    local folder=$1
    shift
    python3 "$ROOT/deploy/image/mkimage.py" --time "$IMAGE_TIME" --out "$folder/image.tar" "$@"
}

default_server() {
    echo "${SERVER_VERSIONS[0]}"
}

# server_folder VERSION
server_folder() {
    image_folder "valkey-$1" "$(declare -f fill_server)" "${SERVER_SUITES[@]}"
}

pause_folder() {
    image_folder pause "$(declare -f fill_pause)"
}

exporter_folder() {
    image_folder exporter "$(declare -f fill_exporter)"
}

# local_archives: all images but the operator's, one path a line.
local_archives() {
    local version
    for version in "${SERVER_VERSIONS[@]}"; do echo "$(server_folder "$version")/image.tar"; done
    printf '%s/image.tar\n' "$(pause_folder)" "$(exporter_folder)"
}

ensure_local_images() {
    local version
    step "Server images"
    for version in "${SERVER_VERSIONS[@]}"; do
        progress "valkey $version"
        ensure_local_image "$(server_folder "$version")" fill_server "$version"
    done
    ensure_local_image "$(pause_folder)" fill_pause
    ensure_local_image "$(exporter_folder)" fill_exporter
    step_done "valkey ${SERVER_VERSIONS[*]}"
}

# ensure_local_image FOLDER FILL ARGUMENT...: FILL is called with a new folder and the arguments, and makes the archive there.
ensure_local_image() {
    [ -e "$1/image.tar" ] || with_lock "$CACHE/images.lock" 600 make_local_image "$@"
    touch "$1" # in use
}

make_local_image() {
    local folder=$1 work
    [ ! -e "$folder/image.tar" ] || return 0
    work=$(new_image_folder)
    "$2" "$work" "${@:3}"
    rm -rf "$folder"
    chmod 755 "$work"
    mv "$work" "$folder"
}

fill_server() {
    local root=$1/root version=$2 suite=${SERVER_SUITES[1]} found
    [ "$version" != "${SERVER_VERSIONS[0]}" ] || suite=${SERVER_SUITES[0]}
    unpack_debian "$suite" "$root" valkey-server valkey-tools libc6 libssl3t64 libsystemd0 liblzf1 libjemalloc2 \
        libatomic1 libgcc-s1 libstdc++6 libcap2 libzstd1 zlib1g
    rm -rf "$root/usr/lib/x86_64-linux-gnu/gconv"
    found=$(in_root "$root" valkey-server --version | sed -n 's/.* v=\([0-9.]*\) .*/\1/p')
    [ "$found" = "$version" ] ||
        die "Debian $suite has Valkey ${found:-that does not run}, and not $version; docs/dev/TESTING.md says how to change SERVER_VERSIONS"
    add_shell "$root"
    mkdir -p "$root/tmp" "$root/data"
    chmod 1777 "$root/tmp" "$root/data"
    make_archive "$1" --name "docker.io/valkey/valkey:$version" --layer "$root"
}

# A pod's sandbox container only has to stay.
fill_pause() {
    mkdir "$1/root"
    cp /bin/busybox "$1/root/sleep"
    make_archive "$1" --name "$PAUSE_IMAGE" --layer "$1/root" --entrypoint /sleep --entrypoint 2147483647 --user 65535:65535
}

# Debian's redis_exporter, for a ValkeyConfig's exporter.
fill_exporter() {
    unpack_debian "$DEBIAN_STABLE" "$1/root" prometheus-redis-exporter libc6
    rm -rf "$1/root/usr/lib/x86_64-linux-gnu/gconv"
    make_archive "$1" --name docker.io/local/redis-exporter:1 --layer "$1/root" --entrypoint /usr/bin/prometheus-redis-exporter
    rm -rf "$1/root"
}

# in_root ROOT PROGRAM ARGUMENT...: runs a program of an unpacked Debian with its own libraries, without chroot, so
# that it sees this machine's files.
in_root() {
    local root=$1 program=$2
    shift 2
    "$root/usr/lib64/ld-linux-x86-64.so.2" --library-path "$root/usr/lib/x86_64-linux-gnu" --argv0 "$program" \
        "$root/usr/bin/$program" "$@"
}

# add_shell ROOT: busybox, for probes and for a look inside.
add_shell() {
    local applet
    cp /bin/busybox "$1/usr/bin/busybox"
    for applet in sh cat cp rm ls ps kill sleep env id grep head tail nslookup nc timeout date df du top vi; do
        [ -e "$1/usr/bin/$applet" ] || ln -s busybox "$1/usr/bin/$applet"
    done
}
