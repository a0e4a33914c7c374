# shellcheck shell=bash
# The operator's image for ./dev: the recipe in deploy/image, with a cache by content.

OPERATOR_MODULES=(core logging valkey-adapter k8s-adapter operator-app mover)

# operator_sources: everything that decides what the operator's image holds.
operator_sources() {
    local module
    (
        cd "$ROOT"
        printf '%s\n' pom.xml LICENSE
        for module in "${OPERATOR_MODULES[@]}"; do
            echo "$module/pom.xml"
            [ ! -d "$module/src/main" ] || find "$module/src/main" -type f
        done
        find deploy/image -maxdepth 1 -type f
    ) | LC_ALL=C sort
}

# operator_image_name: the one in the manifest, so that what is made here is what the Deployment asks for.
operator_image_name() {
    local name
    name=$(awk '$1 == "image:" && /valkey-operator/ { gsub(/"/, "", $2); print $2; exit }' "$ROOT/deploy/operator.yaml")
    [ "$name" ] || die "deploy/operator.yaml names no image of the operator"
    echo "$name"
}

# operator_folder: of the image of this checkout's sources.
operator_folder() {
    local hash
    hash=$(cd "$ROOT" && { operator_sources | xargs -d '\n' sha256sum && cat "$JAVA_HOME/release" && operator_image_name; } | sha256sum)
    echo "$CACHE/images/operator-${hash:0:16}"
}

# system_folder: of the layers with Debian and Java, which a change of the operator's sources leaves as they are.
system_folder() {
    local hash
    hash=$(cat "$ROOT"/deploy/image/{common.sh,system.sh,modules} | sha256sum)
    echo "$CACHE/images/system-${hash:0:16}"
}

# ensure_operator_image FOLDER: the one that operator_folder gave. Neither Maven nor anything else runs if the sources
# were built before, by whichever checkout.
ensure_operator_image() {
    local folder=$1
    step "Operator image"
    if [ -e "$folder/image.tar" ]; then
        touch "$folder"
        step_done "unchanged"
        return
    fi
    with_lock "$CACHE/operator.lock" 1800 make_operator_image "$folder"
    step_done "$(operator_image_name)"
}

make_operator_image() {
    local folder=$1 work system beside compiled=yes
    [ ! -e "$folder/image.tar" ] || return 0
    work=$(new_image_folder)
    system=$(system_folder)
    progress "compiling the operator, fetching Debian and Java"
    ensure_system_layers "$system" &
    beside=$!
    (recipe_step operator amd64 "$work") || compiled=""
    wait "$beside" && [ "$compiled" ] || exit 1 # they have said why
    [ "$(operator_folder)" = "$folder" ] ||
        die "the operator's sources were changed while they were compiled; try again"
    cp -al "$system"/{base,runtime} "$work"
    progress "training run for the AOT cache"
    recipe_step train amd64 "$work"
    recipe_step pack amd64 "$work" "$(operator_image_name)"
    rm -rf "${work:?}"/{base,runtime,libraries,operator} "$folder"
    chmod 755 "$work"
    mv "$work" "$folder"
    tidy_images
}

# The tests of upgrades run the images of these commits, so that volumes and backups are written by each release's own programs.
# The class Release of the tests names them, too.
RELEASES=(5df8ce65 4d58affc f10367e5)

# released_image_folder [COMMIT]: without a commit, how the path of each such folder begins.
released_image_folder() {
    echo "$CACHE/images/released-${1:-}"
}

ensure_released_images() {
    local commit
    for commit in "${RELEASES[@]}"; do ensure_released_image "$commit"; done
}

# ensure_released_image COMMIT
ensure_released_image() {
    step "Image of commit $1"
    [ -e "$(released_image_folder "$1")/image.tar" ] || with_lock "$CACHE/operator.lock" 1800 make_released_image "$1"
    step_done
}

make_released_image() {
    local commit=$1 work system tree
    [ ! -e "$(released_image_folder "$commit")/image.tar" ] || return 0
    git -C "$ROOT" cat-file -e "$commit^{commit}" 2>/dev/null ||
        die "commit $commit is not in this clone; get the whole history with git fetch --unshallow"
    work=$(new_image_folder)
    tree=$work/checkout
    mkdir "$tree"
    git -C "$ROOT" archive "$commit" | tar -x -C "$tree"
    system=$(system_folder)
    ensure_system_layers "$system"
    ROOT=$tree recipe_step operator amd64 "$work"
    cp -al "$system"/{base,runtime} "$work"
    ROOT=$tree recipe_step train amd64 "$work"
    ROOT=$tree recipe_step pack amd64 "$work" "docker.io/local/valkey-operator:$commit"
    mv "$tree/deploy" "$work"
    rm -rf "${work:?}"/{base,runtime,libraries,operator,checkout}
    chmod 755 "$work"
    mv -T "$work" "$(released_image_folder "$commit")"
}

ensure_system_layers() {
    local work
    if [ ! -d "$1" ]; then
        work=$(new_image_folder)
        recipe_step system amd64 "$work"
        mv "$work" "$1"
    fi
    touch "$1" # in use
}

# recipe_step STEP ARCHITECTURE FOLDER ARGUMENT...: runs a script of deploy/image, and shows only its warnings and errors.
recipe_step() {
    local log=$CACHE/log/image-$1-$2.log
    mkdir -p "$CACHE/log"
    "$ROOT/deploy/image/$1.sh" "${@:2}" >"$log" 2>&1 9>&- ||
        die "deploy/image/$1.sh failed (see $log): $(sed 's/\x1b\[[0-9;]*m//g' "$log" | grep -m3 -E "^(\[ERROR\] .|E: |$1.sh: )")"
    grep '^warning: ' "$log" >&2 || true
}

# tidy_images: every change of the sources makes an image of more than 100 MB, so the last five of each kind are kept.
# What a build that was killed left behind goes too.
tidy_images() {
    local kind
    find "$CACHE/images" -maxdepth 1 -name 'work.*' -mmin +60 -exec rm -rf {} +
    for kind in operator system pause valkey; do
        find "$CACHE/images" -maxdepth 1 -name "$kind-*" -type d -printf '%T@ %p\n' | sort -rn | tail -n +6 |
            while read -r _ folder; do rm -rf "$folder"; done
    done
}

# maven ARGUMENT...: quiet but for errors, in the JDK that the formatter and the compiler plug-ins need. It is ended
# after two hours, unless the caller lifts that limit with VALKEY_OPERATOR_MAVEN_SECONDS=0.
maven() {
    # Compilers and tests have their own JVMs. Maven's optimising JIT and a concurrent collector would only take time from them.
    local options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED)
    ensure_maven
    (cd "$ROOT" && MAVEN_OPTS="${options[*]} ${MAVEN_OPTS:-}" \
        timeout --foreground "${VALKEY_OPERATOR_MAVEN_SECONDS:-7200}" mvn -B -ntp -Dall.tests "$@" 9>&-)
}

# command_release [IMAGE]: finds or installs the tools of deploy/release/release.sh, and runs it. Only installing needs root.
command_release() {
    local image missing=()
    image=${1-$(operator_image_name)}
    "$ROOT/deploy/release/release.sh" --check "$image" "${@:2}"
    is_there mvn || missing+=(maven)
    is_there /usr/lib/python3/dist-packages/yaml || missing+=(python3-yaml) # which brings Debian's Python
    if [ "$(id -u)" != 0 ]; then
        find_jdk25 >/dev/null || missing+=("a JDK 25 (set JAVA_HOME)")
        [ ${#missing[@]} = 0 ] || die "release: without root, these must be installed before: ${missing[*]}"
    fi
    [ ${#missing[@]} = 0 ] || with_lock "$CACHE/apt.lock" 600 install_packages "${missing[@]}"
    ensure_jdk25
    "$ROOT/deploy/release/release.sh" "$image"
}
