# shellcheck shell=bash
# Which Kubernetes an instance runs, and where its programs come from.

# Ready-made on conda-forge. The last one is the default.
READY_MADE_KUBERNETES=(1.30.3 1.32.3 1.33.4 1.34.3)
READY_MADE_COREDNS=1.8.4
# Built from Go modules: for those who ask for it, and for those who have no conda.
NEWEST_KUBERNETES=1.37.2

# choose_kubernetes [VERSION]: sets KUBERNETES_VERSION. VERSION is written as 1.30, v1.30.3 or "newest".
choose_kubernetes() {
    local asked=${1:-} version known=("${READY_MADE_KUBERNETES[@]}" "$NEWEST_KUBERNETES")
    if [ -z "$asked" ]; then
        asked=newest
        if has_conda; then asked=${READY_MADE_KUBERNETES[-1]}; fi
    fi
    [ "$asked" != newest ] || asked=$NEWEST_KUBERNETES
    for version in "${known[@]}"; do
        if [ "${asked#v}" = "$version" ] || [ "${asked#v}" = "${version%.*}" ]; then
            KUBERNETES_VERSION=$version
            return
        fi
    done
    die "--kubernetes '$asked' is not known; allowed are ${known[*]%.*} and newest"
}

# use_running_kubernetes: sets BIN to what the running instance was started from, whatever this checkout has by now.
use_running_kubernetes() {
    BIN=$(cat "$STATE/run/bin" 2>/dev/null) || die "instance '$NAME' does not run: ./dev$(name_option) up"
    KUBERNETES_VERSION=$(running_kubernetes)
}

# running_kubernetes: prints the version of the running instance, or nothing.
running_kubernetes() {
    cat "$STATE/run/kubernetes" 2>/dev/null || true
}

# use_kubernetes: sets BIN to where the programs of KUBERNETES_VERSION are or will be.
use_kubernetes() {
    if [ "$KUBERNETES_VERSION" = "$NEWEST_KUBERNETES" ]; then
        BIN=$(built_kubernetes_folder)
    else
        BIN=$CACHE/kubernetes-$KUBERNETES_VERSION-$(declare -f fetch_kubernetes | sha256sum | cut -c1-8)
    fi
}

ensure_kubernetes() {
    use_kubernetes
    step "Kubernetes $KUBERNETES_VERSION"
    if [ -e "$BIN/complete" ] && [ -x "$BIN/kubectl" ]; then
        step_done "there already"
    elif [ "$KUBERNETES_VERSION" = "$NEWEST_KUBERNETES" ]; then
        has_conda || say "  Kubernetes is compiled now, which takes ten minutes or more. With micromamba, mamba or conda on the PATH it takes seconds."
        ensure_go
        step "Kubernetes $KUBERNETES_VERSION"
        with_lock "$CACHE/kubernetes.lock" 3600 build_kubernetes
        step_done "built"
    else
        has_conda || die "Kubernetes $KUBERNETES_VERSION comes from conda-forge: put micromamba, mamba or conda on the PATH," \
            "or take --kubernetes newest"
        with_lock "$BIN.lock" 900 fetch_kubernetes
        step_done "from conda-forge"
    fi
}

# fetch_kubernetes: conda-forge has no containerd and only an old etcd, so those two are Debian stable's.
fetch_kubernetes() {
    local packages=(kubernetes-{server,node,client}"=$KUBERNETES_VERSION" "coredns=$READY_MADE_COREDNS") conda
    [ ! -e "$BIN/complete" ] || [ ! -x "$BIN/kubectl" ] || return 0 # another ./dev fetched it while this one waited
    rm -rf "$BIN"
    mkdir -p "$BIN"
    ensure_conda "${packages[@]}" &
    conda=$!
    unpack_debian "$DEBIAN_STABLE" "$BIN/debian" containerd etcd-server
    wait "$conda" || exit 1 # it has said why
    mv "$BIN"/debian/usr/bin/{containerd,containerd-shim-runc-v2,ctr,etcd} "$BIN"
    rm -rf "$BIN/debian"
    ln -s "$(conda_folder "${packages[@]}")"/bin/{coredns,kubectl,kubelet,kube-{apiserver,controller-manager,proxy,scheduler}} "$BIN"
    touch "$BIN/complete"
}

# kubernetes_is_at_least MINOR: such as 31 for 1.31.
kubernetes_is_at_least() {
    local minor=${KUBERNETES_VERSION#*.}
    [ "${minor%.*}" -ge "$1" ]
}
