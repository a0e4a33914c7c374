#!/bin/bash
# system.sh ARCHITECTURE FOLDER: makes the layers FOLDER/base, a few packages of Debian, and FOLDER/runtime, the modules of
# Debian's Java that the operator needs. For another architecture than the machine's, it adds FOLDER/qemu for train.sh.
# It needs apt with a Debian mirror.
# shellcheck source=deploy/image/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"

# base-files tells scanners which Debian this is, and has the licences' texts. gcc-14-base has the copyright of GCC's libraries.
BASE_PACKAGES=(base-files gcc-14-base libc6 libgcc-s1 libstdc++6 zlib1g)

make_base() {
    local base=$WORK/base
    unpack "$ARCHITECTURE" "$base" "${BASE_PACKAGES[@]}"
    rm -rf "$base"/usr/share/{man,lintian,gdb,gcc} "$base"/usr/lib/*/gconv
    find "$base/usr/share/doc" -type f ! -name copyright -delete
    find "$base/usr/share/doc" -xtype l -delete
    chmod 1777 "$base/tmp"
    echo 'operator:x:65532:65532::/tmp:/nonexistent' >"$base/etc/passwd"
    echo 'operator:x:65532:' >"$base/etc/group"
}

# jlink must be of the same build as the modules, so it comes from Debian too, for this machine's architecture.
# In some of Debian's builds, the modules hold 700 MB of debug symbols.
make_runtime() {
    local java=$WORK/runtime/opt/java docs=usr/share/doc/openjdk-25-jre-headless library
    unpack_jdk "$ARCHITECTURE" "$WORK/$ARCHITECTURE"
    [ "$ARCHITECTURE" = "$NATIVE" ] || unpack_jdk "$NATIVE" "$WORK/$NATIVE"
    loader_of "$NATIVE" "$WORK/$NATIVE"
    env -i "${LOADER[@]}" "$WORK/$NATIVE/jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC \
        --module-path "$WORK/$ARCHITECTURE/jdk/jmods" --add-modules "$(paste -sd, "$RECIPE/modules")" \
        --no-header-files --no-man-pages --exclude-files '**.debuginfo,**.diz' --output "$java" >&2
    # The package database names the JRE's package, so the native libraries are exactly its files.
    find "$java" -name '*.so' -printf '%P\n' | while read -r library; do cp "$WORK/$ARCHITECTURE/jdk/$library" "$java/$library"; done
    install -D -m 644 "$WORK/$ARCHITECTURE/$docs/copyright" "$WORK/runtime/$docs/copyright"
}

# record PACKAGE_FILE: enters the package in dpkg's database, where scanners look. Its files' names come from standard input.
record() {
    local database=$WORK/base/var/lib/dpkg name
    name=$(dpkg-deb --field "$1" Package)
    [ "$(dpkg-deb --field "$1" Multi-Arch)" != same ] || name+=:$ARCHITECTURE
    mkdir -p "$database/info"
    { dpkg-deb --field "$1" | sed '1a Status: install ok installed' && echo; } >>"$database/status"
    cat >"$database/info/$name.list"
}

record_packages() {
    local package file
    for package in "$WORK"/base.debs/*.deb; do
        dpkg-deb --fsys-tarfile "$package" | tar -t | while read -r file; do
            file=${file%/}
            [ "$file" = . ] || [ ! -e "$WORK/base/$file" ] || echo "${file#.}"
        done | record "$package"
    done
    find "$WORK/runtime" -mindepth 1 -printf '/%P\n' | LC_ALL=C sort | record "$WORK/$ARCHITECTURE.debs"/openjdk-25-jre-headless_*.deb
}

begin_step "$@"
NATIVE=$(dpkg --print-architecture)
if [ "$ARCHITECTURE" = "$NATIVE" ]; then
    read_package_lists "$NATIVE"
else
    read_package_lists "$NATIVE" "$ARCHITECTURE"
    fetch_qemu "$ARCHITECTURE" "$TARGET/qemu"
fi
make_base
make_runtime
record_packages
set_times "$WORK"/{base,runtime}
rm -rf "${TARGET:?}"/{base,runtime}
mv "$WORK"/{base,runtime} "$TARGET"
