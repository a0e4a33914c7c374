# shellcheck shell=bash
# Integration tests (*IT). They run in three groups. The last two wait most of the time, so they run beside each other:
#
#   servers       needs server processes and no Kubernetes
#   scenarios     runs in instance NAME-test: first parts of the operator alone, then scenarios, several at a time
#   disturbances  runs in instance NAME-faults: scenarios that harm what all of them share, one at a time
#
# test-harness/pom.xml says which test belongs to which group. Both instances are fresh, belong to the tests alone, and are
# ended afterwards, whatever the result.

# test_it [TEST]...: runs all groups, or only the named tests in one instance.
test_it() {
    local test name=$NAME status=0 results
    for test in "$@"; do
        [ "$(find "$ROOT/test-harness/src/test" -name "${test%%#*}.java")" ] ||
            die "test it: no test '$test'; they are the classes in test-harness/src/test"
    done
    choose_kubernetes "${VALKEY_OPERATOR_KUBERNETES:-}"
    use_instance "$name-test"
    # Comes first, because making the operator's image replaces classes that running tests would be reading.
    prepare_images "$(operator_folder)"
    compile_integration_tests
    # Starts before Kubernetes is there: the first build of Kubernetes takes minutes.
    [ $# -gt 0 ] || start_lane servers in_turn test_servers
    prepare_parts operator
    if [ $# -gt 0 ]; then
        with_instance 3600 in_kubernetes test_named "$@"
        return
    fi
    # These tests give servers a second to answer, which two Kubernetes on two cores don't leave them.
    await_lanes || status=1
    results=("${LANE_RESULTS[@]}")
    start_lane scenarios with_instance 3600 in_kubernetes test_executions parts scenarios
    use_instance "$name-faults"
    start_lane disturbances with_instance 3600 in_kubernetes test_executions disturbances
    await_lanes || status=1
    printf '%s\n' "${results[@]}" "${LANE_RESULTS[@]}"
    return "$status"
}

# compile_integration_tests: compiles and fetches all that the groups need, because Maven can't reach anything from inside a
# cluster's network.
compile_integration_tests() {
    step "Compile the integration tests"
    maven -q -P it -DskipUnitTests -DskipITs -pl test-harness -am test-compile \
        failsafe:integration-test failsafe:verify
    # Maven fetches what runs the tests only when there are tests to run.
    if [ ! -d "$HOME/.m2/repository/org/apache/maven/surefire/surefire-junit-platform" ]; then
        maven -q -pl core surefire:test
    fi
    step_done
}

# maven_tests EXECUTION ARGUMENT...: sets MAVEN_TESTS to the command that runs this execution of test-harness/pom.xml. It
# compiles nothing. The phase "compile" is there all the same, because Maven otherwise looks for jars of the other modules.
maven_tests() {
    local execution=$1
    shift
    MAVEN_TESTS=("$ROOT/dev" maven -o -P it -pl test-harness -am -Dmaven.main.skip -Dmaven.resources.skip
        -Dspotless.check.skip -Denforcer.skip "-Dit.execution=$execution" "$@" compile
        "failsafe:integration-test@$execution" "failsafe:verify@$execution")
}

# test_servers: in a network with nothing but a loopback, on which each test draws its own addresses.
test_servers() {
    export_server_roots
    maven_tests servers
    # shellcheck disable=SC2016 # the inner shell's parameters
    unshare --net sh -c 'ip link set lo up && exec "$@"' sh "${MAVEN_TESTS[@]}"
}

# in_kubernetes COMMAND...: runs it in a fresh instance and ends the instance afterwards.
in_kubernetes() {
    trap 'with_status stop_instance' EXIT
    clear_instance
    start_kubernetes "${ARCHIVES[@]}"
    if [ -e "$ROOT/deploy/crds" ]; then install_crds; fi
    export_facts
    "$@"
}

# test_executions EXECUTION...: runs each of them, also after one that failed.
test_executions() {
    local execution broken=()
    for execution in "$@"; do
        maven_tests "$execution"
        run_inside "${MAVEN_TESTS[@]}" || broken+=("$execution")
    done
    [ ${#broken[@]} -eq 0 ] || die "tests failed: ${broken[*]}"
}

test_named() {
    local reruns=()
    # Soak fails for a reason that its second run need not meet, because it is random.
    [ "$*" != Soak ] || reruns=(-Dit.reruns=0)
    maven_tests named "-Dit.test=$(IFS=,; echo "$*")" -Dfailsafe.failIfNoSpecifiedTests=false "${reruns[@]}"
    run_inside "${MAVEN_TESTS[@]}"
}

# export_facts: what integration tests are told about the instance that they run in.
export_facts() {
    local node sockets=()
    for node in "${ALL_NODES[@]}"; do sockets+=("$STATE/$node/run/containerd.sock"); done
    export VALKEY_OPERATOR_IT_KUBECONFIG=$ADMIN_KUBECONFIG
    export VALKEY_OPERATOR_IT_INSTANCE=$NAME
    export VALKEY_OPERATOR_IT_NETWORK=/run/netns/$ID
    export VALKEY_OPERATOR_IT_STATE_DIR=$STATE
    export VALKEY_OPERATOR_IT_BIN_DIR=$BIN # kubectl, ctr
    VALKEY_OPERATOR_IT_CONTAINERD_SOCKETS=$(IFS=,; echo "${sockets[*]}")
    export VALKEY_OPERATOR_IT_CONTAINERD_SOCKETS
    export VALKEY_OPERATOR_IT_AUDIT_LOG=$STATE/log/audit.jsonl # every request of the operator's service account
    export VALKEY_OPERATOR_IT_REPOSITORY=$ROOT
    export_server_roots
}

# export_server_roots: VALKEY_9_1_ROOT and so on, for tests that run a server as a process of this machine.
export_server_roots() {
    local version line
    for version in $(available_servers); do
        line=${version%.*}
        export "VALKEY_${line/./_}_ROOT=$(server_folder "$version")/root"
    done
    VALKEY_OPERATOR_IT_SERVERS=$(available_servers | paste -sd' ')
    export VALKEY_OPERATOR_IT_SERVERS
}
