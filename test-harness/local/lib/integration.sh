# shellcheck shell=bash
# Integration tests (*IT). They run in groups, and test-harness/pom.xml says which test belongs to which:
#
#   servers       needs server processes and no Kubernetes
#   parts         parts of the operator alone, on a Kubernetes without an operator
#   tour          what depends on the version of Kubernetes
#   main          the main scenarios, several at a time
#   scenarios     the other scenarios that can run beside each other
#   disturbances  scenarios that harm the operator, one at a time
#   outages       scenarios that harm Kubernetes, one at a time
#   week          the first day of the week that begins with the production guides
#
# Each group gets a fresh instance that belongs to the tests alone, and is ended afterwards, whatever the result.

# prepare_integration_tests: makes images and Kubernetes while it compiles.
prepare_integration_tests() {
    local beside
    choose_kubernetes "${VALKEY_OPERATOR_KUBERNETES:-}"
    prepare_parts operator &
    beside=$!
    compile_integration_tests
    wait "$beside" || exit 1 # it has said why
}

# test_group GROUP [KUBERNETES]: after prepare_integration_tests. Its instance is NAME-GROUP.
test_group() {
    choose_kubernetes "${2:-${VALKEY_OPERATOR_KUBERNETES:-}}"
    use_instance "${NAME:0:7}-$1"
    prepare_parts operator
    if [ "$1" = outages ] && has_its_turn "$POLICY_TEST"; then ensure_kube_router; fi
    if [ "$1" = week ]; then ensure_python_clients; fi
    maven_tests "$1" "$1${2:+-$2}"
    with_instance 3600 in_kubernetes run_inside "${MAVEN_TESTS[@]}"
}

# test_named TEST...: only these, in the instance NAME-test.
test_named() {
    local test
    for test in "$@"; do
        [ "$(find "$ROOT/test-harness/src/test" -name "${test%%#*}.java")" ] ||
            die "test it: no test '$test'; they are the classes in test-harness/src/test"
    done
    use_instance "$NAME-test"
    prepare_integration_tests
    prepare_parts operator
    if [[ $* == *"$POLICY_TEST"* ]]; then ensure_kube_router; fi
    if [[ $* =~ Format|Soak|InterruptedChanges ]]; then ensure_released_images; fi
    if [[ $* =~ Soak ]]; then ensure_python_clients; fi
    maven_tests named named "-Dit.test=$(IFS=,; echo "$*")" -Dfailsafe.failIfNoSpecifiedTests=false
    with_instance 3600 in_kubernetes run_inside "${MAVEN_TESTS[@]}"
}

# test_applications: a slow machine must not fail it. So it asks only that each client comes back by itself, and not within 15 s.
test_applications() {
    choose_kubernetes "${VALKEY_OPERATOR_KUBERNETES:-}"
    use_instance "${NAME:0:7}-clients"
    prepare_parts operator
    with_instance 3600 in_kubernetes run_applications
}

run_applications() {
    install_operator "$OPERATOR_ARCHIVE"
    PYTHONDONTWRITEBYTECODE=1 "$ROOT/test-harness/bench/applications" --limit 90
}

# compile_integration_tests: compiles and fetches all that the groups need, because Maven can't reach anything from inside a
# cluster's network.
compile_integration_tests() {
    prepare_tools_of_tests
    step "Compile the integration tests"
    build_all -P it -DskipITs failsafe:integration-test failsafe:verify
    # Maven fetches what runs the tests only when there are tests to run.
    if [ ! -d "$HOME/.m2/repository/org/apache/maven/surefire/surefire-junit-platform" ]; then
        maven -q -pl core -Dtest=SlotSetTest surefire:test
    fi
    step_done
}

# ensure_python_clients: the real clients of the production weeks.
ensure_python_clients() {
    VALKEY_OPERATOR_IT_PYTHON_CLIENTS=$("$ROOT/test-harness/clients/python.sh" | tail -1)
    export VALKEY_OPERATOR_IT_PYTHON_CLIENTS
}

prepare_tools_of_tests() {
    ensure_packages gcc gcc libc6-dev # for a module of the servers
    ensure_modules
    ensure_helm
    ensure_earlier_libraries
    ensure_spring_bindings
    if has_conda; then ensure_data_tools; fi
}

SPRING_BINDINGS_POM=$ROOT/test-harness/clients/bindings/libraries.xml

# spring_bindings_folder: prints where the jars of the application in SpringBindingIT are.
spring_bindings_folder() {
    echo "$CACHE/spring-bindings/$(sha256sum <"$SPRING_BINDINGS_POM" | cut -c1-12)"
}

ensure_spring_bindings() {
    local folder
    folder=$(spring_bindings_folder)
    [ ! -e "$folder/complete" ] || return 0
    maven -q -f "$SPRING_BINDINGS_POM" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies "-DoutputDirectory=$folder"
    touch "$folder/complete"
}

ensure_earlier_libraries() {
    maven -q -f "$LOCAL/earlier-libraries.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
        "-DoutputDirectory=$CACHE/earlier-operators/libraries"
}

# build_all ARGUMENT...: always up to "package". With an earlier phase, modules see each other's folders instead of jars, and
# Maven takes that for a reason to compile them all again.
build_all() {
    maven -q -DskipUnitTests package "$@"
}

# Maven for tests that run beside others: it compiles nothing. The phase "compile" is there all the same, because Maven otherwise
# looks for installed jars of the other modules.
MAVEN_BUILT=("$ROOT/dev" maven -am
    -Dmaven.main.skip -Dmaven.resources.skip -Dspotless.check.skip -Denforcer.skip compile)

# maven_tests EXECUTION REPORTS ARGUMENT...: sets MAVEN_TESTS to the command that runs this execution of test-harness/pom.xml.
maven_tests() {
    leave_out_other_shares failsafe
    MAVEN_TESTS=("${MAVEN_BUILT[@]}" -o -P it -pl test-harness "-Dit.execution=$2" "${LEFT_OUT[@]}" "${@:3}"
        "failsafe:integration-test@$1" "failsafe:verify@$1")
}

# test_servers: in a network with nothing but a loopback, on which each test draws its own addresses.
test_servers() {
    export_server_roots
    maven_tests servers servers
    # shellcheck disable=SC2016 # the inner shell's parameters
    unshare --net sh -c 'ip link set lo up && exec "$@"' sh "${MAVEN_TESTS[@]}"
}

# in_kubernetes COMMAND...: runs it in a fresh instance and ends the instance afterwards.
in_kubernetes() {
    trap 'with_status stop_instance' EXIT
    clear_instance
    start_kubernetes "${ARCHIVES[@]}"
    install_crds
    export_facts
    in_processor_group "$ID/tests" "$@" # so that the tests get their share beside the pods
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
    VALKEY_OPERATOR_IT_RELEASED=$(released_image_folder) # with a commit appended, it has image.tar and deploy
    export VALKEY_OPERATOR_IT_RELEASED
    VALKEY_OPERATOR_IT_SPRING_BINDINGS=$(spring_bindings_folder)
    export VALKEY_OPERATOR_IT_SPRING_BINDINGS
    ensure_helm
    export VALKEY_OPERATOR_IT_HELM=$HELM
    export_server_roots
}

# export_server_roots: VALKEY_9_1_ROOT and so on, for tests that run a server, Redis or SeaweedFS as a process.
export_server_roots() {
    local version line
    for version in "${SERVER_VERSIONS[@]}"; do
        line=${version%.*}
        export "VALKEY_${line/./_}_ROOT=$(server_folder "$version")/root"
    done
    VALKEY_OPERATOR_IT_SERVERS=${SERVER_VERSIONS[*]}
    VALKEY_OPERATOR_IT_MODULES=$(modules_folder)
    export VALKEY_OPERATOR_IT_SERVERS VALKEY_OPERATOR_IT_MODULES
    export_data_tools
}
