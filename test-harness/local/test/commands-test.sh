#!/bin/bash
# commands-test.sh: what ./dev says, fetches and spares, without a Kubernetes.
set -euo pipefail
# shellcheck source=test-harness/local/test/checks.sh
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

NOBODY=selftest-none

# says_a_sentence COMMAND...: it fails, and all that it says is what it lacks.
says_a_sentence() {
    refused dev $NOBODY "$@" 2>&1 | tee /dev/stderr | refused grep -v '^dev: '
}

test_missing_arguments() {
    local command
    for command in kubectl valkey-cli logs run load-image node bench; do
        check "'$command' without arguments says what it lacks" says_a_sentence "$command"
    done
}

# Stops before anything is made for the tests' instance.
instance_of_tests() (
    prepare_integration_tests() {
        echo "$NAME"
        exit
    }
    use_instance $NOBODY
    test_named TourIT
)

chosen() (
    choose_kubernetes "$@"
    echo "$KUBERNETES_VERSION"
)

chosen_without_conda() (
    has_conda() { false; }
    chosen
)

test_versions() {
    check "a version is taken in each spelling" [ "$(chosen 1.30) $(chosen v1.30) $(chosen 1.30.3)" = "1.30.3 1.30.3 1.30.3" ]
    check "with conda, the default is ready-made" [ "$(chosen)" = "${READY_MADE_KUBERNETES[-1]}" ]
    check "without conda, it is the one that is compiled" [ "$(chosen_without_conda)" = "$(chosen newest)" ]
    check "an unknown version is refused" says_a_sentence up --kubernetes 1.3
    check "so is a missing one" says_a_sentence up --kubernetes
}

shares_without() {
    local share
    for share in $(seq "$SHARES"); do tests_of_other_shares "$share"; done | grep -cxF "**/$1"
}

test_integration_tests() {
    check "a test that does not exist is told at once" says_a_sentence test-part it RolIT
    check "so is a share that does not exist" says_a_sentence test ci --share 6
    check "so is a nightly seed that is no number" says_a_sentence test nightly --seed x
    check "a test is left out by the four shares that are not its own" [ "$(shares_without RollIT)" = 4 ]
    check "tests end no instance but their own" [ "$(instance_of_tests)" != $NOBODY ]
}

# Kubernetes and the images both unpack packages the first time.
unpack_two_at_once() {
    local one
    unpack_debian "$DEBIAN_STABLE" "$CACHE/one" zlib1g &
    one=$!
    unpack_debian "$DEBIAN_STABLE" "$CACHE/two" liblzf1
    wait $one
    ls "$CACHE"/{one,two}/usr/lib/x86_64-linux-gnu
}

unpack_after_full_disk() {
    : >"$CACHE/apt/$DEBIAN_STABLE/sources.list"
    unpack_debian "$DEBIAN_STABLE" "$CACHE/three" zlib1g
    ls "$CACHE/three/usr/lib/x86_64-linux-gnu"
}

test_packages() {
    CACHE=$(mktemp -d)
    check "two parts unpack packages of one Debian at once" unpack_two_at_once
    check "sources that a full disk cut to nothing are written again" unpack_after_full_disk
    rm -rf "$CACHE"
}

# A home of its own, as another user has, and nothing in common with this one but the machine.
from_another_home() {
    HOME=$ELSEWHERE XDG_STATE_HOME='' XDG_CACHE_HOME='' refused dev $NOBODY "$@" 2>&1 | tee /dev/stderr |
        grep "somebody else's, with its state in $STATE"
}

test_another_home() {
    local command stranger
    ELSEWHERE=$(mktemp -d)
    use_instance $NOBODY
    BIN=none KUBERNETES_VERSION=none prepare_state
    in_network sleep 300 &
    stranger=$!
    disown
    for command in status "up --bare" down; do
        # shellcheck disable=SC2086 # a command and its argument
        check "'$command' leaves an instance of another home alone and says whose it is" from_another_home $command
    done
    check "its processes live" kill -0 $stranger
    check "down from its own home" dev $NOBODY down
    check_not "they are gone" kill -0 $stranger
    check "nothing is left" nothing_left $NOBODY
    rm -rf "$ELSEWHERE"
}

test_report() {
    local folder report
    folder=$(mktemp -d)
    cat >"$folder/TEST-RollIT.xml" <<'XML'
<testsuite>
  <testcase classname="scenario.RollIT" name="passes" time="2"/>
  <testcase classname="scenario.RollIT" name="fails" time="1"><failure message="&#10;expected: 0&#10; but was: 2">
    at scenario.RollIT.fails(RollIT.java:7)
  </failure><system-out>==== timeline of roll
12:00 pod shop-1 is gone
---- now: roll/shop
status Updating</system-out></testcase>
</testsuite>
XML
    report=$("$LOCAL/test-report.py" 0 "$folder" | tail -n 7 | paste -sd' ' | tr -s ' ')
    check "the report ends with the timeline of the test that failed, and with why and where it did" test "$report" = \
        "The end of the timeline of RollIT.fails: 12:00 pod shop-1 is gone Failed tests: 1 RollIT.fails expected: 0 but was: 2 at RollIT.java:7"
    rm -r "$folder"
}

test_missing_arguments
test_report
test_versions
test_integration_tests
test_packages
test_another_home
finish
