# shellcheck shell=bash
# Where everything lives, and what everything of one instance is called. Nothing is ever written into the checkout
# but Maven's target folders: what can be made again is in the cache, shared by all checkouts and instances;
# what belongs to a running instance is in its state folder.

LOCAL=$ROOT/test-harness/local
CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/valkey-operator
STATES=${XDG_STATE_HOME:-$HOME/.local/state}/valkey-operator

# Packages of a stable Debian keep their upstream version for as long as it is supported.
DEBIAN_STABLE=trixie
ALL_NODES=(node1 node2 node3)
# A node's address is NODE_NETWORK and its number. The first address of SERVICE_NETWORK is that of the Service "kubernetes".
# shellcheck disable=SC2034 # for control-plane.sh and node.sh
if [ "${VALKEY_OPERATOR_IPV6:-}" ]; then
    IP_VERSION=6 ANY_ADDRESS=:: NODE_NETWORK=fd00:10:: NODE_PREFIX=64
    SERVICE_NETWORK=fd00:96::/112 SERVICE_ADDRESS=fd00:96::1 POD_NETWORK=fd00:244::/112
else
    IP_VERSION=4 ANY_ADDRESS=0.0.0.0 NODE_NETWORK=10.0.0. NODE_PREFIX=24
    SERVICE_NETWORK=10.96.0.0/16 SERVICE_ADDRESS=10.96.0.1 POD_NETWORK=10.244.0.0/16
fi
DNS_ADDRESS=${NODE_NETWORK}1
DNS_DOMAIN=${VALKEY_OPERATOR_DNS_DOMAIN:-cluster.local}
PAUSE_IMAGE=docker.io/local/pause:1

# use_instance NAME: sets what is derived from the instance's name.
use_instance() {
    NAME=$1
    [[ $NAME =~ ^[a-z][a-z0-9-]{0,19}$ ]] ||
        die "--name '$NAME': allowed are up to 20 lower-case letters, digits and '-', a letter first"
    STATE=$STATES/$NAME
    ID=valkey-operator-$NAME # the network namespace, the cgroup and the kubectl context
    KEEP=$STATE/keep         # outlives 'down': port, keys and kubeconfig, so that an IDE set up once goes on working
    ADMIN_KUBECONFIG=$KEEP/kubeconfig
    # A Unix socket's path has at most 107 bytes; the longest is <state>/node1/run/containerd.sock.
    [ ${#STATE} -le 75 ] ||
        die "the state folder's path is too long for Unix sockets (${#STATE} characters, at most 75): $STATE;" \
            "set XDG_STATE_HOME"
}

# What to put into a command line that is shown, so that it reaches this instance.
name_option() {
    [ "$NAME" = dev ] || printf ' --name %s' "$NAME"
}

# with_lock FILE SECONDS COMMAND...: one at a time on this machine. The lock is on descriptor 9, which daemons must
# not inherit.
with_lock() {
    local file=$1 limit=$2
    shift 2
    mkdir -p "$(dirname "$file")"
    (
        exec 9>>"$file"
        if ! flock -w 15 9; then
            say "  waiting up to $limit s for $file, which another part of ./dev holds"
            flock -w "$limit" 9 || die "another ./dev has held $file for $limit s; end it and try again"
        fi
        "$@"
    )
}

# with_instance SECONDS COMMAND...: one at a time. An instance's network and cgroups are there once on this machine,
# whosever state folder it has; so is its lock, in which the state folder of what runs is written.
with_instance() {
    require_debian_root
    with_lock "/run/$ID.lock" "$1" if_ours "${@:2}"
}

if_ours() {
    refuse_if_foreign
    "$@"
}

refuse_if_foreign() {
    local owner
    owner=$(cat "/run/$ID.lock" 2>/dev/null) || true
    [ -z "$owner" ] || [ "$owner" = "$STATE" ] ||
        die "instance '$NAME' is somebody else's, with its state in $owner: take another --name, or end that one by" \
            "XDG_STATE_HOME=${owner%/valkey-operator/*} ./dev$(name_option) down"
}
