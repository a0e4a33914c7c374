# shellcheck shell=bash
# The commands of ./dev that work on a running instance.

need_running() {
    use_running_kubernetes
    [[ $(instance_state) == @(up|degraded) ]] || die "instance '$NAME' does not run: ./dev$(name_option) up"
}

# prepare_parts WHAT: makes all that an instance needs, WHAT being "bare" or "operator", and sets ARCHIVES and
# OPERATOR_ARCHIVE, so that what is edited in the checkout from now on makes no difference to this run. Images are made
# while Kubernetes is fetched or built.
prepare_parts() {
    local beside folder=""
    require_debian_root
    refuse_if_foreign
    ensure_tools
    if [ "$1" = operator ]; then
        ensure_jdk25
        folder=$(operator_folder)
    fi
    prepare_images "$folder" &
    beside=$!
    ensure_kubernetes
    wait "$beside" || exit 1 # it has said why
    mapfile -t ARCHIVES < <(local_archives)
    OPERATOR_ARCHIVE=$folder/image.tar
    [ "$1" = bare ] || ARCHIVES+=("$OPERATOR_ARCHIVE")
}

# prepare_images FOLDER: FOLDER being the operator's, or empty for none.
prepare_images() {
    local beside
    ensure_local_images &
    beside=$!
    [ -z "$1" ] || ensure_operator_image "$1"
    wait "$beside" || exit 1 # it has said why
}

# command_up [--bare | --monitoring] [--kubernetes VERSION]: without a version, an instance that runs keeps the one it has.
command_up() {
    local what=operator version
    version=$(running_kubernetes)
    while [ $# -gt 0 ]; do
        case $1 in
            --bare | --monitoring) what=${1#--} ;;
            --kubernetes=?*) version=${1#*=} ;;
            --kubernetes)
                version=${2:-}
                [ "$version" ] || die "up: --kubernetes needs a version, such as 1.30"
                shift
                ;;
            *) die "up: '$1' is not known; allowed are --bare, --monitoring and --kubernetes VERSION" ;;
        esac
        shift
    done
    choose_kubernetes "$version"
    if [ "$what" = bare ]; then
        prepare_parts bare
        with_instance 900 start_kubernetes "${ARCHIVES[@]}"
        return
    fi
    prepare_parts operator
    with_instance 900 bring_up
    if [ "$what" = monitoring ]; then
        ensure_prometheus
        build_monitor kube-state-metrics k8s.io/kube-state-metrics/v2
        with_instance 900 start_monitoring
    fi
}

bring_up() {
    start_kubernetes "${ARCHIVES[@]}"
    install_crds
    install_operator "$OPERATOR_ARCHIVE"
    install_sample
}

command_status() {
    local state
    refuse_if_foreign
    state=$(instance_state)
    case $state in
        up) ;;
        degraded) echo "A part of a node was killed. ./dev$(name_option) up starts it again." ;;
        down)
            echo "Instance '$NAME' does not run. ./dev$(name_option) up starts it."
            return 1
            ;;
        broken)
            echo "Instance '$NAME' is incomplete: its start did not end, or a part of it was killed."
            echo "./dev$(name_option) up starts it anew."
            return 1
            ;;
    esac
    use_running_kubernetes
    echo "Instance '$NAME': API server https://127.0.0.1:$(cat "$KEEP/port"), kubeconfig $ADMIN_KUBECONFIG"
    echo
    kube get nodes -L topology.kubernetes.io/zone
    echo
    if kube get namespace "$OPERATOR_NAMESPACE" >/dev/null 2>&1; then
        kube -n "$OPERATOR_NAMESPACE" get pods -o wide
    else
        echo "No operator (./dev$(name_option) up installs it)."
    fi
    echo
    if kube get crd valkeyclusters.valkey.gomomento.com >/dev/null 2>&1; then
        kube get valkeyclusters -A
    fi
}

command_kubectl() {
    need_running
    exec env -u http_proxy -u https_proxy -u HTTP_PROXY -u HTTPS_PROXY KUBECONFIG="$ADMIN_KUBECONFIG" \
        "$BIN/kubectl" "$@"
}

# command_logs [-f] [operator|NAMESPACE/POD]
command_logs() {
    local follow=() subject=operator argument
    for argument in "$@"; do
        case $argument in
            -f) follow=(-f) ;;
            operator | */*) subject=$argument ;;
            *) die "logs: '$argument' is neither -f nor 'operator' nor NAMESPACE/POD" ;;
        esac
    done
    if [ "$subject" = operator ]; then
        command_kubectl -n "$OPERATOR_NAMESPACE" logs "${follow[@]}" "$OPERATOR_DEPLOYMENT"
    else
        command_kubectl -n "${subject%/*}" logs "${follow[@]}" "${subject#*/}"
    fi
}

# command_node NODE ACTION: faults. "freeze" stops its kubelet as SIGSTOP does, so that the node turns NotReady and
# its pods run on; "cut" takes it off the network until "mend"; "kill" cuts its power; "start" brings it back, without the pods
# that "kill" ended. NODE may be "all".
command_node() {
    local node=${1:-} action=${2:-} nodes=("${1:-}")
    use_running_kubernetes
    [[ " ${ALL_NODES[*]} all " == *" $node "* ]] || die "node: '$node' is none; there are ${ALL_NODES[*]}"
    [ "$node" != all ] || nodes=("${ALL_NODES[@]}")
    case $action in
        freeze) for node in "${nodes[@]}"; do signal_kubelet "$node" STOP; done ;;
        thaw) for node in "${nodes[@]}"; do signal_kubelet "$node" CONT; done ;;
        cut) for node in "${nodes[@]}"; do cut_off "$node" alive; done ;;
        mend) for node in "${nodes[@]}"; do mend "$node"; done ;;
        kill)
            # The kernel would close the connections of the killed processes, which a dead machine does not do.
            [ "$node" = all ] || cut_off "$node" dead
            cut_power "${nodes[@]}"
            ;;
        start) start_nodes "${nodes[@]}" ;;
        *) die "node: '$action' is not known; allowed are freeze, thaw, cut, mend, kill, start" ;;
    esac
}

signal_kubelet() {
    local pid
    pid=$(process_of "$1-kubelet") || die "node: the kubelet of $1 does not run; ./dev$(name_option) node $1 start"
    kill "-$2" "$pid"
}

command_kubeconfig() {
    need_running
    echo "$ADMIN_KUBECONFIG"
}

command_load_image() {
    [ $# -gt 0 ] || die "load-image: which archives? (OCI or docker save format)"
    need_running
    local archive
    for archive in "$@"; do
        step "Image $(basename "$archive")"
        load_image "$archive"
        step_done "on every node"
    done
}

# command_run COMMAND...: a program of this machine inside the cluster's network with the cluster's DNS.
command_run() {
    [ $# -gt 0 ] || die "run: what? For example ./dev run getent hosts kubernetes.default.svc.cluster.local"
    need_running
    run_inside "$@"
}

run_inside() {
    if inside_network_already; then
        "$@"
        return
    fi
    printf 'nameserver %s\nsearch svc.%s %s\noptions ndots:5\n' "$DNS_ADDRESS" "$DNS_DOMAIN" "$DNS_DOMAIN" \
        >"$STATE/resolv.conf"
    printf 'passwd: files\ngroup: files\nhosts: files dns\n' >"$STATE/nsswitch.conf" # no way round resolv.conf
    # shellcheck disable=SC2016 # the inner shell's parameters
    in_network unshare --mount sh -c \
        'for file in resolv.conf nsswitch.conf; do mount --bind "$0/$file" "/etc/$file" || exit 1; done; exec "$@"' \
        "$STATE" \
        env -u http_proxy -u https_proxy -u HTTP_PROXY -u HTTPS_PROXY KUBECONFIG="$ADMIN_KUBECONFIG" \
        PATH="$BIN:$PATH" "$@"
}

# command_valkey_cli NAMESPACE/CLUSTER ARGUMENT...: as a client of that cluster, by the name of one of its ready pods.
command_valkey_cli() {
    [[ ${1:-} == */* ]] || die "valkey-cli: which cluster? NAMESPACE/CLUSTER, then what valkey-cli takes"
    local namespace=${1%/*} cluster=${1#*/} password pod root tls=()
    shift
    need_running
    # A replica of a standalone cluster refuses writes, and does not redirect them.
    pod=$(kube -n "$namespace" get valkeycluster "$cluster" \
        -o jsonpath='{range .status.nodes[*]}{.name} {.role} {.ready}{"\n"}{end}' 2>/dev/null |
        awk '$2 == "primary" && $3 == "true" && !found { print $1; found = 1 }') || true
    [ "$pod" ] || pod=$(kube -n "$namespace" get pods -l "app.kubernetes.io/instance=$cluster" \
        -o jsonpath='{range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' |
        awk '$2 == "True" { print $1; exit }')
    [ "$pod" ] ||
        die "valkey-cli: no pod of $namespace/$cluster is ready (./dev$(name_option) kubectl -n $namespace get pods)"
    root=$(dirname "$(grep /images/valkey- "$STATE/run/images" | sort | tail -1)")/root
    mapfile -t tls < <(tls_arguments "$namespace" "$cluster")
    password=$(kube -n "$namespace" get secret "$(kube -n "$namespace" get valkeycluster "$cluster" -o jsonpath='{.status.binding.name}')" \
        -o jsonpath='{.data.password}' 2>/dev/null | base64 -d) || true
    if [[ $password && " $* " != *" --user "* ]]; then export REDISCLI_AUTH=$password; fi
    run_inside "$root/usr/lib64/ld-linux-x86-64.so.2" --library-path "$root/usr/lib/x86_64-linux-gnu" \
        --argv0 valkey-cli "$root/usr/bin/valkey-cli" -c -h "$pod.$cluster.$namespace.svc.$DNS_DOMAIN" -p 6379 \
        "${tls[@]}" "$@"
}

# tls_arguments NAMESPACE CLUSTER: what valkey-cli needs to talk to it and to believe its certificate, a word a line.
tls_arguments() {
    local file files=$STATE/run/$1-$2 client_auth secret
    read -r secret client_auth <<<"$(kube -n "$1" get valkeycluster "$2" \
        -o jsonpath='{.spec.tls.secretRef} {.spec.tls.clientAuth}' 2>/dev/null)"
    [ "$secret" ] || return 0
    # The files that the pods have, because the user's Secret may be broken just when somebody needs to look.
    for file in ca.crt tls.crt tls.key; do
        (umask 077 && kube -n "$1" get secret "$2-tls-mounted" -o jsonpath="{.data.${file/./\\.}}" | base64 -d >"$files-$file")
    done
    printf '%s\n' --tls --cacert "$files-ca.crt"
    [ "$client_auth" != required ] || printf '%s\n' --cert "$files-tls.crt" --key "$files-tls.key"
}
