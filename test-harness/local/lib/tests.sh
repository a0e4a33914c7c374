# shellcheck shell=bash
# ./dev test: its tiers, which parts each of them runs, and what may run beside what. docs/dev/TESTING.md says what they check.

TIERS=(main ci rest all nightly shell quick sim api image site local applications it mutation soak release)
# Beside the default, the tour runs on the oldest Kubernetes that is supported, and on the first that resizes pods.
OLDER_TOURS=("group tour 1.30" "group tour 1.33")
LONG_GROUPS=("group scenarios" "group outages" "group disturbances")
# The tests of upgrades need the images of earlier releases. They are built beside the servers' tests, before any Kubernetes starts.
PLAIN_PARTS=releases,api
NIGHTLY_WORLDS=1000
SHORT_GROUPS=("group week" "group parts" "${OLDER_TOURS[@]}")
REST_PARTS=("${LONG_GROUPS[@]}" local "${SHORT_GROUPS[@]}" site)

# command_test [--kubernetes VERSION] [TIER]: after "it" may stand the names of integration tests, to run only those; after
# "mutation" those of packages; after "soak", "ci" and "nightly" their options.
command_test() {
    local tier start passed
    if [ "${1:-}" = --kubernetes ]; then
        [ "${2:-}" ] || die "test: --kubernetes needs a version, such as 1.30"
        choose_kubernetes "$2"
        export VALKEY_OPERATOR_KUBERNETES=$KUBERNETES_VERSION
        shift 2
    fi
    tier=${1:-main}
    [ $# -lt 2 ] || [[ "$1" =~ ^(it|soak|ci|nightly|mutation)$ ]] || die "test: '$2' after '$1': only it, soak, ci, nightly and mutation take more words"
    shift || true
    [[ " ${TIERS[*]} " == *" $tier "* ]] || die "test: no tier '$tier'; there are ${TIERS[*]}"
    if [ "$tier" = ci ]; then
        choose_turn "$@"
        set --
    elif [ "$tier" = nightly ]; then
        choose_night "$@"
        set --
    fi
    case $tier$# in
        ci0 | nightly0 | rest0 | all0 | it0 | local0 | applications0)
            has_conda || die "test $tier needs older Kubernetes from conda-forge: put micromamba, mamba or conda on the PATH"
            ;;
    esac
    require_debian_root
    ensure_tools
    ensure_jdk25
    RESULTS=$(mktemp)
    start=$(now_ms)
    case $tier$# in
        main0) run_main ;;
        ci0) when_compiled run_turn ;;
        nightly0) run_night ;;
        rest0) when_compiled run_rest ;;
        all0)
            run_main
            when_compiled run_rest
            ;;
        it0) when_compiled run_all_groups ;;
        sim0 | api0)
            build_all
            run_part "$tier"
            ;;
        *) run_part "$tier" "$@" ;;
    esac
    report_tests "$start"
    printf '\n%s\n' "$(cat "$RESULTS")"
    passed=$(grep -c ' passed ' "$RESULTS") || true
    set -- "$(wc -l <"$RESULTS")"
    rm "$RESULTS"
    [ "$tier" != ci ] || say_turn
    [ "$tier" != nightly ] || say_night
    printf 'in all: %s s\n%d passed, %d failed\n' "$(seconds_since "$start")" "$passed" $(($1 - passed))
    [ "$passed" = "$1" ]
}

# run_main: Maven builds one module after the other, and each only after the tests of those that it needs. That chain takes longest and
# often uses one core. So all that the scenarios don't need runs beside it.
run_main() {
    start_lane shell run_beside_the_build
    start_lane_with "" build run_build_and_scenarios
    await_lanes
}

run_beside_the_build() {
    run_part images
    at_low_priority run_parts tools format shell
}

run_build_and_scenarios() {
    run_part modules
    start_lane sim at_low_priority run_part sim short
    start_lane_with "" scenarios when_compiled run_harness_and_scenarios
    await_lanes
}

run_harness_and_scenarios() {
    start_lane harness run_part harness
    run_main_scenarios
}

# when_compiled COMMAND...: runs it unless the integration tests or the image fail to build.
when_compiled() {
    run_part compile
    if ! grep -q '^compile *FAILED' "$RESULTS"; then "$@"; fi
}

run_all_groups() {
    run_main_scenarios
    run_parts releases servers
    run_side_by_side "${LONG_GROUPS[@]}" "${SHORT_GROUPS[@]}"
}

run_main_scenarios() {
    start_lane main run_part group main
    start_lane tour run_part group tour
    await_lanes
}

# run_rest: the simulator only computes, so it takes the time that the others leave.
run_rest() {
    start_lane sim at_low_priority run_part sim sample
    start_lane_with "" others run_rest_on_real_parts "$PLAIN_PARTS,image" "${REST_PARTS[@]}"
    await_lanes
    run_part applications
}

# run_rest_on_real_parts PART,PART... "PART ARGUMENT..."...: the first parts need no Kubernetes, and the others do.
run_rest_on_real_parts() {
    local first
    IFS=, read -ra first <<<"$1"
    shift
    # The servers' tests give a server a second to answer, which several Kubernetes on two cores don't leave it.
    start_lane servers run_part servers
    start_lane image at_low_priority run_parts "${first[@]}"
    await_lanes
    run_side_by_side "$@"
}

# run_side_by_side "PART ARGUMENT..."...: name the longest first. There is only one instance for each core. Even an idle one takes a
# fifth of a core, so more of them would make the whole run slower.
run_side_by_side() {
    local lane taken
    taken=$(mktemp -d)
    for lane in $(seq "$(nproc)"); do
        start_lane "lane-$lane" run_untaken "$taken" "$@"
    done
    await_lanes
    rm -r "$taken"
}

# run_untaken FOLDER "PART ARGUMENT..."...: runs those that no other lane has begun.
run_untaken() {
    local part
    for part in "${@:2}"; do
        if mkdir "$1/$part" 2>/dev/null; then run_parts "$part"; fi
    done
}

# run_parts "PART ARGUMENT..."...: one after the other.
run_parts() {
    local part words
    for part in "$@"; do
        read -ra words <<<"$part"
        run_part "${words[@]}"
    done
}

# run_part PART ARGUMENT...: notes its result. It runs in a process of its own, so that a part that fails ends nothing else.
run_part() {
    local result=passed start name=${*#group}
    start=$(now_ms)
    say "== test ${name# }"
    "$ROOT/dev" --name "$NAME" test-part "$@" || result=FAILED
    printf '%-15s %s %8s s\n' "${name# }" $result "$(seconds_since "$start")" >>"$RESULTS"
}

# report_tests START: prints the slowest and the failed tests of those that ran since START, in milliseconds. A report that can't
# be read must not fail the run, because the tests have their own result.
report_tests() {
    "$LOCAL/test-report.py" "$(($1 / 1000))" "$ROOT"/*/target "$ROOT"/*/*/target || say "  no report of the slowest tests"
}

# command_test_part PART ARGUMENT...: one part, in this process.
command_test_part() {
    local part=$1
    shift
    ensure_jdk25
    case $part in
        shell)
            test_shell
            test_rules
            test_chart
            test_workflows
            test_site hooks
            python3 "$ROOT/test-harness/bench/pauses_chart.py" --check
            ;;
        site)
            ensure_packages chromedriver chromium chromium-driver
            test_site browser
            ;;
        quick)
            # The compiler and the unit tests of a module use one core.
            maven verify --threads 1C -DexcludedGroups=long,fresh
            "$ROOT/test-harness/src/canary/check.sh"
            ;;
        # With "sim short", the next three are the tier quick in pieces. Some unit tests wait, so there are more threads than cores.
        format) maven -q spotless:check ;;
        modules) maven verify --threads 1.5C -pl '!test-harness' -Dspotless.check.skip -DskipSimulatorTests -DexcludedGroups=long,fresh ;;
        harness)
            "${MAVEN_BUILT[@]}" -pl test-harness -DskipUnitTests -DskipHarnessTests=false surefire:test
            "$ROOT/test-harness/src/canary/check.sh"
            ;;
        sim) test_sim "${1:-all}" ;;
        api) test_api ;;
        image)
            test_image
            test_dockerfile
            ;;
        images)
            choose_kubernetes "${VALKEY_OPERATOR_KUBERNETES:-}"
            prepare_parts operator
            ;;
        tools) prepare_tools_of_tests ;;
        releases) ensure_released_images ;;
        worlds) command_sim "$@" ;;
        compile) prepare_integration_tests ;;
        servers) test_servers ;;
        group) test_group "$@" ;;
        it) test_named "$@" ;;
        local) test_local ;;
        applications) test_applications ;;
        release) test_release ;;
        mutation) test_mutation "$@" ;;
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
    ensure_packages shellcheck shellcheck
    mapfile -t scripts < <(shell_scripts)
    (cd "$ROOT" && shellcheck --external-sources --check-sourced "${scripts[@]}")
    say "shellcheck: ${#scripts[@]} scripts and what they source, nothing found"
}

# test_api: the modules before examples/embedding have no such test, so Maven would also pass if it ran none.
test_api() {
    local report=$ROOT/examples/embedding/target/surefire-reports/TEST-example.embedding.ReleasedProgramsTest.xml
    rm -f "$report"
    "${MAVEN_BUILT[@]}" -q -pl examples/embedding -Dtest=ReleasedProgramsTest -Dsurefire.failIfNoSpecifiedTests=false surefire:test
    [ -e "$report" ] || die "test api: Maven has not run ReleasedProgramsTest"
    say "api: the programs of the last release compile and pass"
}

# test_sim all|sample|short: the fresh worlds of CI run in the same JVM, because a new one is slow for its first minute.
test_sim() {
    local groups=(-Dgroups=long)
    if [ "$1" = short ]; then
        "${MAVEN_BUILT[@]}" -pl test-harness/sim -DexcludedGroups=long,fresh -DskipUnitTests -DskipSimulatorTests=false surefire:test
        return
    fi
    [ -z "${VALKEY_OPERATOR_TEST_SHARE:-}" ] || groups=("-Dgroups=long,fresh" "-Dsim.from=$VALKEY_OPERATOR_TEST_SEED")
    leave_out_other_shares surefire
    "${MAVEN_BUILT[@]}" -pl test-harness/sim "${groups[@]}" "-Dsim.extent=$1" "${LEFT_OUT[@]}" surefire:test
}

# test_mutation [PACKAGE...]: packages of core, such as plan.volumes. The report is core/target/pit-reports/index.html.
test_mutation() {
    local package classes=""
    for package in "$@"; do
        [ -d "$ROOT/core/src/main/java/com/gomomento/valkey/operator/core/${package//.//}" ] ||
            die "test mutation: core has no package '$package'; name it as in 'plan.volumes'"
        classes+=",com.gomomento.valkey.operator.core.${package//\//.}.*"
    done
    VALKEY_OPERATOR_MAVEN_SECONDS=0 maven -P mutation -pl core ${classes:+"-Dmutation.classes=${classes#,}"} \
        test-compile org.pitest:pitest-maven:mutationCoverage
    say "mutation: the report is $ROOT/core/target/pit-reports/index.html"
}

# test_soak [--list | --seed S] [--minutes M] [--days D]: the seed repeats a week, though not the machine's own timing.
test_soak() {
    has_conda || die "test soak needs SeaweedFS from conda-forge: put micromamba, mamba or conda on the PATH"
    while [ $# -gt 0 ]; do
        case $1 in
            --list)
                export VALKEY_OPERATOR_SOAK_LIST=1
                shift
                continue
                ;;
            --minutes) export VALKEY_OPERATOR_SOAK_MINUTES=${2:-} ;;
            --seed) export VALKEY_OPERATOR_SOAK_SEED=${2:-} ;;
            --days)
                [[ "${2:-}" =~ ^[1-7]$ ]] || die "test soak: --days is '${2:-}', allowed is 1 to 7"
                export VALKEY_OPERATOR_SOAK_DAYS=$2
                ;;
            *) die "test soak: no '$1'; there are --list, --seed S, --minutes M and --days D" ;;
        esac
        [[ "${2:-}" =~ ^[0-9]{1,9}$ ]] || die "test soak: '$1' takes a whole number, not '${2:-}'"
        shift 2
    done
    [ -z "${VALKEY_OPERATOR_SOAK_LIST:-}" ] || [ -z "${VALKEY_OPERATOR_SOAK_SEED:-}${VALKEY_OPERATOR_SOAK_MINUTES:-}" ] ||
        die "test soak: --list runs the listed seeds to their end, so it takes neither --seed nor --minutes"
    # The list takes longer than Maven's limit, and each wait in a week has a limit of its own.
    VALKEY_OPERATOR_MAVEN_SECONDS=0 test_named Soak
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
# have. JMH's, which measure a class alone, need no instance, nor do those that say so: they start their own servers.
command_bench() {
    local name=${1:-} known commit
    known=$(find "$ROOT/test-harness/bench" -maxdepth 1 -type f -perm -100 ! -name '*.sh' -printf '%f ' 2>/dev/null || true)
    if [ -z "$name" ] || [ ! -x "$ROOT/test-harness/bench/$name" ]; then
        die "bench: no '$name'; there are: ${known:-none yet}"
    fi
    shift
    ensure_jdk25
    if grep -qi 'needs no instance' "$ROOT/test-harness/bench/$name"; then
        export_server_roots
        if grep -q start_store "$ROOT/test-harness/bench/$name"; then
            ensure_conda "$MINIO"
            ensure_conda "$RCLONE"
            VALKEY_OPERATOR_IT_RCLONE=$(conda_folder "$RCLONE")/bin/rclone
            export VALKEY_OPERATOR_IT_RCLONE
        fi
    elif ! grep -q jmh.sh "$ROOT/test-harness/bench/$name"; then
        need_running
        for commit in "$@"; do
            if [[ $name = rest && $commit =~ ^[0-9a-f]{8}$ ]]; then ensure_released_image "$commit"; fi
        done
        export_facts
    fi
    PYTHONDONTWRITEBYTECODE=1 exec "$ROOT/test-harness/bench/$name" "$@"
}

# command_sim ARGUMENT...: the loop in a simulated world; needs no instance and no root, but only the JDK and Maven.
command_sim() {
    local jar=$ROOT/test-harness/sim/target/dev-sim.jar
    ensure_jdk25
    compile_sim "$jar"
    exec "$JAVA_HOME/bin/java" "@$ROOT/test-harness/sim/jvm.args" -cp "$jar" com.gomomento.valkey.operator.sim.run.Simulate "$@"
}

# compile_sim JAR: only if a source has changed since. Worlds that still run keep the jar that they began with.
compile_sim() {
    local jar=$1 sources=("$ROOT/core/src/main/java" "$ROOT/test-harness/sim/src/main/java") work
    if [ -e "$jar" ] && [ -z "$(find "${sources[@]}" -newer "$jar" -print -quit)" ]; then
        return
    fi
    mkdir -p "$(dirname "$jar")"
    work=$(mktemp -d "$jar.XXXXXX")
    maven -q -pl core dependency:build-classpath -Dmdep.includeScope=provided "-Dmdep.outputFile=$work/generator" >&2
    # These files read manifests, for which they need libraries.
    find "${sources[@]}" -name '*.java' ! -path '*/sim/manifest/*' ! -name SimulatedKubernetes.java -printf '"%p"\n' >"$work/sources"
    "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -proc:full -AdefaultNotNull=true \
        -cp "$(<"$work/generator")" -d "$work/classes" "@$work/sources"
    "$JAVA_HOME/bin/jar" --create --file "$work/jar" -C "$work/classes" .
    touch -r "$work/sources" "$work/jar"
    mv "$work/jar" "$jar"
    rm -rf "$work"
}
