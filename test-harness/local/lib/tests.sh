# shellcheck shell=bash
# ./dev test: the tiers, each of which can be run alone, and a line for each in the end.
#
#   shell   shellcheck over every shell script, and promtool over the alert rules
#   quick   the whole Maven build with its unit tests, and whether its null check refuses anything
#   local   ./dev itself: starts, kills, ends instances and looks for what is left
#   it      integration tests (*IT) on the real Kubernetes, in an instance of their own
#
# Three more are run only when they are asked for:
#
#   mutation  changes core's code in small ways and looks whether a unit test fails
#   soak      random wishes and faults on the real Kubernetes, for as long as one likes
#   release   makes a release, and installs it with Helm, kubectl and kustomize

ALL_TIERS=(shell quick local it)
OTHER_TIERS=(mutation soak release)

# command_test [TIER]: all of them without one. After "it" may stand the names of integration tests, to run only
# those; after "soak" --minutes and --seed.
command_test() {
    local tier=${1:-all} passed
    [ $# -lt 2 ] || [ "$1" = it ] || [ "$1" = soak ] || die "test: '$2' after '$1': only 'it' takes names of tests"
    shift || true
    [[ " all ${ALL_TIERS[*]} ${OTHER_TIERS[*]} " == *" $tier "* ]] ||
        die "test: no tier '$tier'; there are all, ${ALL_TIERS[*]}, and ${OTHER_TIERS[*]}"
    require_debian_root
    ensure_tools
    ensure_jdk25
    RESULTS=()
    if [ "$tier" = all ]; then run_all_tiers; else run_tier "$tier" "$@"; fi
    printf '\n'
    printf '%s\n' "${RESULTS[@]}"
    passed=$(printf '%s\n' "${RESULTS[@]}" | grep -c ' passed ') || true
    printf '%d passed, %d failed\n' "$passed" $((${#RESULTS[@]} - passed))
    [ "$passed" = ${#RESULTS[@]} ]
}

# run_all_tiers: Kubernetes is built beside the tiers that don't need it. "local" and "it" run beside each other, because both
# wait most of the time and have instances of their own. But "local" takes turns with the servers' tests of "it".
run_all_tiers() {
    local start
    start_lane kubernetes ensure_kubernetes
    run_tier shell
    run_tier quick
    start=$(now_ms)
    say "== test local and it"
    start_lane local local_in_turn
    start_lane_with "" it "$ROOT/dev" --name "$NAME" test-tier it
    await_lanes || true # the results say which failed
    report_tests "$start"
    RESULTS+=("${LANE_RESULTS[@]}")
}

# local_in_turn: waits for Kubernetes before it takes its turn, so that the servers' tests can run while Kubernetes is built.
local_in_turn() {
    ensure_kubernetes
    in_turn "$ROOT/dev" --name "$NAME" test-tier local
}

# in_turn COMMAND...: waits until no other command runs in turn. For what keeps a processor busy beside two instances.
in_turn() {
    with_lock "$STATES/turn.lock" 3600 "$@"
}

# run_tier TIER [TEST]...: in a process of its own: a tier that fails must end itself, and nothing else.
run_tier() {
    local tier=$1 result=passed start
    start=$(now_ms)
    say "== test $tier"
    "$ROOT/dev" --name "$NAME" test-tier "$@" || result=FAILED
    report_tests "$start"
    RESULTS+=("$(printf '%-13s %s %8s s' "$tier" $result "$(seconds_since "$start")")")
}

# report_tests START: prints the slowest and the flaky tests of those that ran since START, in milliseconds. A report that can't
# be read must not fail the run, because the tests have their own result.
report_tests() {
    "$LOCAL/test-report.py" "$(($1 / 1000))" "$ROOT"/*/target "$ROOT"/*/*/target || say "  no report of the slowest tests"
}

# command_test_tier TIER [TEST]...: one tier, in this process.
command_test_tier() {
    local tier=$1
    shift
    ensure_jdk25
    case $tier in
        shell)
            test_shell
            test_rules
            ;;
        quick)
            maven verify
            "$ROOT/test-harness/canary/check.sh"
            ;;
        local) test_local ;;
        it) test_it "$@" ;;
        release) test_release ;;
        mutation) test_mutation ;;
        soak) test_soak "$@" ;;
    esac
}

shell_scripts() {
    (cd "$ROOT" && { git ls-files -co --exclude-standard 2>/dev/null || find . -type f -not -path '*/target/*'; }) |
        while read -r file; do
            [ ! -f "$ROOT/$file" ] || awk 'FNR == 1 && /^#!.*[\/ ](ba|da)?sh/ { print FILENAME } { exit }' "$ROOT/$file"
        done
}

test_shell() {
    local scripts
    is_there shellcheck || with_lock "$CACHE/apt.lock" 600 install_packages shellcheck
    mapfile -t scripts < <(shell_scripts)
    (cd "$ROOT" && shellcheck --external-sources --check-sourced "${scripts[@]}")
    say "shellcheck: ${#scripts[@]} scripts and what they source, nothing found"
}

# test_mutation: the report is core/target/pit-reports/index.html.
test_mutation() {
    maven -P mutation -pl core test-compile org.pitest:pitest-maven:mutationCoverage
    say "mutation: the report is $ROOT/core/target/pit-reports/index.html"
}

# test_soak [--minutes M] [--seed S]: the seed repeats the wishes and faults, though not the machine's own timing.
test_soak() {
    export VALKEY_OPERATOR_SOAK_MINUTES=10
    while [ $# -gt 0 ]; do
        [[ "${2:-}" =~ ^[0-9]{1,9}$ ]] || die "test soak: '$1' takes a whole number, not '${2:-}'"
        case $1 in
            --minutes) VALKEY_OPERATOR_SOAK_MINUTES=$2 ;;
            --seed) export VALKEY_OPERATOR_IT_SEED=$2 ;;
            *) die "test soak: no '$1'; there are --minutes M and --seed S" ;;
        esac
        shift 2
    done
    test_it Soak
}

test_local() {
    local test passed=0 failed=0
    for test in "$LOCAL"/test/*-test.sh; do
        if "$test"; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
    done
    printf 'local: %d passed, %d failed\n' $passed $failed
    [ $failed = 0 ]
}

# with_status COMMAND...: keeps the exit status that the shell is about to end with.
with_status() {
    local status=$?
    "$@"
    exit $status
}

# command_bench NAME ARGUMENT...: hands over to test-harness/bench/NAME, with the same facts as integration tests
# have. JMH's, which measure a class alone, need no instance.
command_bench() {
    local name=${1:-} known
    known=$(find "$ROOT/test-harness/bench" -maxdepth 1 -type f -perm -100 ! -name '*.sh' -printf '%f ' 2>/dev/null || true)
    if [ -z "$name" ] || [ ! -x "$ROOT/test-harness/bench/$name" ]; then
        die "bench: no '$name'; there are: ${known:-none yet}"
    fi
    shift
    ensure_jdk25
    if ! grep -q jmh.sh "$ROOT/test-harness/bench/$name"; then
        need_running
        export_facts
    fi
    PYTHONDONTWRITEBYTECODE=1 exec "$ROOT/test-harness/bench/$name" "$@"
}

# command_sim ARGUMENT...: the loop in a simulated world; needs no instance, no root and nothing but the JDK.
command_sim() {
    local jar=$ROOT/test-harness/sim/target/dev-sim.jar
    ensure_jdk25
    compile_sim "$jar"
    exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -Xmn1g -cp "$jar" com.gomomento.valkey.operator.sim.run.Simulate "$@"
}

# compile_sim JAR: only if a source has changed since. Worlds that still run keep the jar that they began with.
compile_sim() {
    local jar=$1 sources=("$ROOT/core/src/main/java" "$ROOT/test-harness/sim/src/main/java") work
    if [ -e "$jar" ] && [ -z "$(find "${sources[@]}" -newer "$jar" -print -quit)" ]; then
        return
    fi
    mkdir -p "$(dirname "$jar")"
    work=$(mktemp -d "$jar.XXXXXX")
    find "${sources[@]}" -name '*.java' -printf '"%p"\n' >"$work/sources"
    "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -d "$work/classes" "@$work/sources"
    "$JAVA_HOME/bin/jar" --create --file "$work/jar" -C "$work/classes" .
    touch -r "$work/sources" "$work/jar"
    mv "$work/jar" "$jar"
    rm -rf "$work"
}
