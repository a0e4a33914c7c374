# shellcheck shell=bash
# ./dev test ci: all tests together don't fit into the time of CI, so five shares of them take turns. A commit chooses the share, and the
# seed of some fresh worlds of the tiers 1 and 2.
#
# ./dev test nightly: fresh worlds of tier 3 and a fresh production week. They can find faults that no recent commit has caused.

SHARES=5
SHARES_FILE=$ROOT/test-harness/src/test/resources/shares.txt
LEFT_OUT=() # Maven's options that leave out the tests of the other shares

# choose_turn [--share N] [--seed S]: commits in a row get the shares in a row. The choice is exported, because each part has its own process.
choose_turn() {
    local share seed
    while [ $# -gt 0 ]; do
        case $1 in
            --share)
                [[ "${2:-}" =~ ^[1-$SHARES]$ ]] || die "test ci: --share is '${2:-}', allowed is 1 to $SHARES"
                share=$2
                ;;
            --seed)
                [[ "${2:-}" =~ ^[0-9]{1,9}$ ]] || die "test ci: '--seed' takes a whole number, not '${2:-}'"
                seed=$2
                ;;
            *) die "test ci: no '$1'; there are --share N and --seed S" ;;
        esac
        shift 2
    done
    [ "$(git -C "$ROOT" rev-parse --is-shallow-repository 2>/dev/null)" = false ] ||
        die "test ci needs the whole history of the repository: clone it without --depth, or run 'git fetch --unshallow'"
    export VALKEY_OPERATOR_TEST_SHARE=${share:-$(($(git -C "$ROOT" rev-list --count HEAD) % SHARES + 1))}
    export VALKEY_OPERATOR_TEST_SEED=${seed:-$((16#$(git -C "$ROOT" rev-parse HEAD | cut -c1-7)))}
    say_turn
}

say_turn() {
    say "repeat this run with: ./dev test ci --share $VALKEY_OPERATOR_TEST_SHARE --seed $VALKEY_OPERATOR_TEST_SEED"
}

run_turn() {
    local plain=$PLAIN_PARTS last=()
    case $VALKEY_OPERATOR_TEST_SHARE in
        1) plain+=,image last=("group week") ;;
        2) last=(local) ;;
        3) last=("group parts" site) ;;
        4) last=("${OLDER_TOURS[@]}") ;;
    esac
    start_lane sim at_low_priority run_part sim sample
    start_lane_with "" others run_rest_on_real_parts "$plain" "${LONG_GROUPS[@]}" "${last[@]}"
    await_lanes
    # Its 25 programs leave no room for another Kubernetes.
    if [ "$VALKEY_OPERATOR_TEST_SHARE" = 5 ]; then run_part applications; fi
}

# choose_night [--seed S]: the weeks from 999000000 on are those of the production guides, so a fresh seed is lower.
choose_night() {
    if [ $# -gt 0 ]; then
        [[ $# = 2 && $1 = --seed ]] || die "test nightly: no '$*'; there is --seed S"
        [[ "$2" =~ ^[0-9]{1,9}$ ]] || die "test nightly: '--seed' takes a whole number, not '$2'"
    fi
    VALKEY_OPERATOR_TEST_SEED=${2:-$(shuf -i 1000000-998999999 -n 1)}
    say_night
}

say_night() {
    say "repeat this run with: ./dev test nightly --seed $VALKEY_OPERATOR_TEST_SEED"
}

run_night() {
    start_lane worlds at_low_priority run_part worlds --tier 3 --seeds "$NIGHTLY_WORLDS" --from "$VALKEY_OPERATOR_TEST_SEED"
    start_lane soak run_part soak --seed "$VALKEY_OPERATOR_TEST_SEED"
    await_lanes
}

# tests_of_other_shares SHARE: prints them as Maven's patterns. A test that the table does not name runs with every share.
tests_of_other_shares() {
    awk -v own="$1" '/^[0-9]/ && $1 != own { print "**/" $3 }' "$SHARES_FILE"
}

# has_its_turn CLASS: outside of CI, each test has.
has_its_turn() {
    [ -z "${VALKEY_OPERATOR_TEST_SHARE:-}" ] || ! grep -qxF "**/$1" <<<"$(tests_of_other_shares "$VALKEY_OPERATOR_TEST_SHARE")"
}

# leave_out_other_shares surefire|failsafe: sets LEFT_OUT.
leave_out_other_shares() {
    local file
    [ "${VALKEY_OPERATOR_TEST_SHARE:-}" ] || return 0
    file=$(mktemp "$ROOT/test-harness/target/other-shares.XXXXXX")
    tests_of_other_shares "$VALKEY_OPERATOR_TEST_SHARE" >"$file"
    LEFT_OUT=("-D$1.excludesFile=$file")
}
