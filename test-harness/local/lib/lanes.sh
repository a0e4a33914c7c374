# shellcheck shell=bash
# Lanes: parts of ./dev test that run beside each other. Each line of a lane's output begins with the lane's name. A lane has a
# process group of its own, so that it can be ended together with all that it started.

LANES=()         # names, in the order of their start
LANE_GROUPS=()   # the process group of each, empty once the lane has ended
LANE_PRINTERS=() # what puts the names before the lines
LANE_FOLDER=""   # pipes to the printers

# start_lane NAME COMMAND...: only where errexit is in force, so that the lane, too, ends at its first failure.
start_lane() {
    start_lane_with "$(printf '%-13s' "$1")" "$@"
}

# start_lane_with PREFIX NAME COMMAND...: each line of output begins with PREFIX in place of the name.
start_lane_with() {
    local prefix=$1 name=$2 pipe
    shift 2
    if [ -z "$LANE_FOLDER" ]; then
        LANE_FOLDER=$(mktemp -d)
        trap 'with_status end_lanes' EXIT
    fi
    pipe=$LANE_FOLDER/$name.pipe
    mkfifo "$pipe"
    set -m # gives the lane and its printer a process group each
    sed -u "s/^/$prefix/" <"$pipe" &
    LANE_PRINTERS+=($!)
    in_lane "$@" >"$pipe" 2>&1 </dev/null &
    LANES+=("$name")
    LANE_GROUPS+=($!)
    set +m
}

in_lane() {
    LANES=() LANE_GROUPS=() LANE_PRINTERS=() LANE_FOLDER=""
    trap - EXIT
    "$@"
}

# await_lanes: waits until every lane has ended by itself. Fails if one of them did.
await_lanes() {
    local i failed=0
    for i in "${!LANES[@]}"; do
        wait "${LANE_GROUPS[i]}" || failed=$((failed + 1))
        LANE_GROUPS[i]=""
    done
    wait "${LANE_PRINTERS[@]}"
    rm -rf "$LANE_FOLDER"
    LANES=() LANE_GROUPS=() LANE_PRINTERS=() LANE_FOLDER=""
    [ $failed = 0 ]
}

# end_lanes: asks the lanes that still run to end, and waits until they have cleared away what they started.
end_lanes() {
    local group start signal=TERM
    trap '' INT TERM HUP # a second Ctrl-C must not leave half of it behind
    start=$(now_ms)
    for group in "${LANE_GROUPS[@]}"; do
        [ -z "$group" ] || kill -TERM -- "-$group" 2>/dev/null || true
    done
    for group in "${LANE_GROUPS[@]}"; do
        while [ "$group" ] && group_lives "$group"; do
            if [ $(($(now_ms) - start)) -ge 90000 ]; then signal=KILL; fi
            [ $signal = TERM ] || kill -KILL -- "-$group" 2>/dev/null || true
            sleep 0.2
        done
    done
    [ -z "$LANE_FOLDER" ] || rm -rf "$LANE_FOLDER"
}

# group_lives GROUP: whether a process of the group has not ended.
group_lives() {
    ps -eo pgid=,stat= | awk -v group="$1" '$1 == group && $2 !~ /^Z/ { found = 1 } END { exit !found }'
}
