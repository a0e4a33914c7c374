# shellcheck shell=bash
# kube-state-metrics and Prometheus with the files of deploy/monitoring, as processes in an instance's network.

MONITORS=$CACHE/monitoring
PROMETHEUS=127.0.0.1:9090

# ensure_prometheus: unpacked and not installed, because the package would start a server on this machine.
ensure_prometheus() {
    [ ! -d "$MONITORS/debian" ] || return 0
    local work suite
    step "Prometheus"
    suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
    mkdir -p "$MONITORS"
    work=$(mktemp -d "$MONITORS/debian.XXXXXX")
    unpack_debian "$suite" "$work" prometheus
    [ -x "$work/usr/bin/promtool" ] || unpack_debian "$suite" "$work" promtool
    mv -T "$work" "$MONITORS/debian" 2>/dev/null || rm -rf "$work" # another run was faster
    step_done
}

# build_monitor NAME PACKAGE: of the Go module test-harness/local/monitoring/NAME.
build_monitor() {
    build_go_program "$ROOT/test-harness/local/monitoring/$1" "$2" "$MONITORS/$1"
}

# start_monitoring: kube-state-metrics gets only the rights that are shipped for it.
start_monitoring() {
    local kubeconfig=$STATE/run/kube-state-metrics.kubeconfig
    step "Monitoring"
    kube_apply "$ROOT/deploy/monitoring/rights.yaml"
    (umask 077 && kube config view --raw --flatten -o json |
        jq '.users[].user.as = "system:serviceaccount:kube-system:kube-state-metrics"' >"$kubeconfig")
    cp "$ROOT"/deploy/monitoring/{rules,kube-state-metrics}.yaml "$ROOT/test-harness/local/monitoring/prometheus.yaml" "$STATE"
    start_monitor kube-state-metrics "$MONITORS/kube-state-metrics" --kubeconfig="$kubeconfig" --resources=deployments,pods \
        --host=127.0.0.1 --port=9080 --telemetry-host=127.0.0.1 --telemetry-port=9081 \
        --custom-resource-state-config-file="$STATE/kube-state-metrics.yaml"
    start_monitor prometheus "$MONITORS/debian/usr/bin/prometheus" --config.file="$STATE/prometheus.yaml" \
        --storage.tsdb.path="$STATE/prometheus" --web.listen-address="$PROMETHEUS" --web.enable-lifecycle
    wait_for 60 "metrics of the clusters (logs: $STATE/log)" has_metrics
    ask_prometheus -/reload -X POST
    step_done "./dev$(name_option) alerts shows what fires"
}

start_monitor() {
    process_of "monitor-$1" >/dev/null || daemon "monitor-$1" nsenter --net="/run/netns/$ID" -- "${@:2}"
}

ask_prometheus() {
    in_network curl --noproxy '*' -sf --max-time 10 "http://$PROMETHEUS/$1" "${@:2}"
}

has_metrics() {
    [[ $(ask_prometheus 'api/v1/query?query=valkey_cluster_created') == *cluster_name* ]]
}

command_alerts() {
    need_running
    process_of monitor-prometheus >/dev/null || die "Prometheus does not run: ./dev$(name_option) up --monitoring"
    ask_prometheus api/v1/alerts |
        jq -r '(.data.alerts[] | [.state, .labels.alertname, .annotations.summary] | @tsv) // "No alert."'
}

test_rules() {
    ensure_prometheus
    "$MONITORS/debian/usr/bin/promtool" test rules "$ROOT/test-harness/release/rules-test.yaml"
}
