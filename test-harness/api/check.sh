#!/usr/bin/env bash
# Compares the public API of the built modules with that of each released commit, with japicmp. Fails if a program that was
# written for such a commit no longer links or compiles. docs/dev/COMPATIBILITY.md lists the packages that are compared.
set -euo pipefail

ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=test-harness/local/lib/all.sh
. "$ROOT/test-harness/local/lib/all.sh"

RELEASED=(25bd4fb 6594c212 5df8ce65 4d58affc)
JAPICMP=0.24.2
MODULES=(core logging valkey-adapter k8s-adapter operator-app test-harness/sim)
BASE=com.gomomento.valkey.operator
# The jar with the classifier "fixtures" holds this package's MadeUpCluster. The released commits are compiled with the scenes that it needs.
FIXTURES=${BASE//.//}/core/plan
PAGE=docs/dev/COMPATIBILITY.md
KEPT=$CACHE/api
# These programs run for seconds, which is too short for the optimising compiler.
BRIEF=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC)

# api_packages: the names in the second column of the page's table, one a line.
api_packages() {
    sed -n '/^## Which packages are API$/,/^## /p' "$ROOT/$PAGE" | awk -F'|' 'NF > 3 { print $3 }' |
        grep -oE '[a-z][a-z0-9.]*' | grep -vx packages | sed "s/^/$BASE./"
}

libraries() {
    find "$ROOT/operator-app/target/lib" -name '*.jar' -not -name 'valkey-operator-*' | sort | paste -sd:
}

# pack FOLDER JAR
pack() {
    "$JAVA_HOME/bin/jar" "${BRIEF[@]/#/-J}" --create --no-compress --file "$2" -C "$1" .
}

collect_classes() {
    local module package
    for module in "${MODULES[@]/%//target/classes}" "core/target/test-classes/$FIXTURES" operator-app/target/lib; do
        [ -d "$ROOT/$module" ] || die "$module is missing; build it with ./dev maven package -DskipUnitTests"
    done
    mkdir "$WORK/now"
    for module in "${MODULES[@]}"; do cp -r "$ROOT/$module/target/classes/com" "$WORK/now/"; done
    cp "$ROOT/core/target/test-classes/$FIXTURES"/MadeUpCluster.class "$WORK/now/$FIXTURES/"
    for package in $PACKAGES; do
        compgen -G "$WORK/now/${package//.//}/*.class" >/dev/null || die "$PAGE lists $package, but that package has no class"
    done
}

fetch_japicmp() {
    [ ! -e "$KEPT/japicmp-$JAPICMP.jar" ] || return 0
    maven -q -N dependency:copy "-Dartifact=com.github.siom79.japicmp:japicmp:$JAPICMP:jar:jar-with-dependencies" \
        "-DoutputDirectory=$WORK/japicmp" >"$WORK/log" 2>&1 || die "japicmp $JAPICMP can't be fetched: $(head -3 "$WORK/log")"
    mv "$WORK"/japicmp/*.jar "$KEPT/japicmp-$JAPICMP.jar"
}

# build_released COMMIT: with plain javac, because the commit's own build would take minutes.
build_released() {
    local commit=$1 tree=$WORK/$1
    [ ! -e "$KEPT/$commit.jar" ] || return 0
    git -C "$ROOT" cat-file -e "$commit^{commit}" 2>/dev/null ||
        die "commit $commit is not in this clone; get the whole history with git fetch --unshallow"
    step "Build $commit"
    mkdir -p "$tree/classes"
    git -C "$ROOT" archive "$commit" "${MODULES[@]/%//src/main/java}" core/src/test/java | tar -x -C "$tree"
    find "$tree" -name '*.java' \( -path '*/src/main/*' -o -name MadeUpCluster.java -o -name Scene.java -o -name SceneNode.java \) \
        -printf '"%p"\n' >"$tree/sources"
    "$JAVA_HOME/bin/javac" "${BRIEF[@]/#/-J}" -proc:none -nowarn -g:none -cp "$(libraries)" -d "$tree/classes" "@$tree/sources" \
        >"$WORK/log" 2>&1 || die "commit $commit does not compile: $(head -5 "$WORK/log")"
    pack "$tree/classes" "$tree.jar"
    mv "$tree.jar" "$KEPT/$commit.jar"
    step_done
}

# The released commits had these types package-private, so no program could name the records inside them. japicmp takes those
# records for public all the same, because every member of an interface is.
NEVER_VISIBLE="$BASE.kubernetes.Answer;$BASE.kubernetes.OwnedWriter;$BASE.valkey.Reply"
NEVER_VISIBLE+=";$BASE.logging.DirectiveParser;$BASE.logging.SpanVerdict"

# compare COMMIT JAR: writes what JAR breaks to $WORK/report.
compare() {
    "$JAVA_HOME/bin/java" "${BRIEF[@]}" -jar "$KEPT/japicmp-$JAPICMP.jar" --old "$KEPT/$1.jar" --new "$2" \
        --old-classpath "$(libraries)" --new-classpath "$(libraries)" \
        --include "$(paste -sd';' <<<"$PACKAGES")" --include-exclusively --exclude "$NEVER_VISIBLE" \
        --no-annotations --only-incompatible \
        --error-on-binary-incompatibility --error-on-source-incompatibility >"$WORK/report" 2>&1
}

# check_the_check: a comparison that sees no class would pass for ever, so one with a missing class must fail.
check_the_check() {
    rm "$WORK/now/${BASE//.//}/sim/world/Scenario\$ClusterPlan.class"
    pack "$WORK/now" "$WORK/broken.jar"
    if compare "${RELEASED[0]}" "$WORK/broken.jar" || ! grep -q 'REMOVED CLASS.*Scenario.ClusterPlan' "$WORK/report"; then
        die "japicmp has not noticed a class that was taken away on purpose: $(head -5 "$WORK/report")"
    fi
    say "api: japicmp notices a class that is taken away"
}

[ $# = 0 ] || die "test-harness/api/check.sh takes no arguments, but got '$1'"
ensure_jdk25
PACKAGES=$(api_packages) || die "$PAGE has no table of packages under 'Which packages are API'"
mkdir -p "$KEPT"
# In the cache, so that a finished jar gets there in one step, also if two checks run at once.
WORK=$(mktemp -d "$KEPT/work.XXXXXX")
trap 'rm -rf "$WORK"' EXIT

collect_classes
pack "$WORK/now" "$WORK/now.jar"
fetch_japicmp
broken=()
for commit in "${RELEASED[@]}"; do
    build_released "$commit"
    if compare "$commit" "$WORK/now.jar"; then
        say "api: $(wc -l <<<"$PACKAGES") packages are compatible with commit $commit"
    else
        cat "$WORK/report" >&2
        broken+=("$commit")
    fi
done
[ ${#broken[@]} = 0 ] ||
    die "programs that were written for ${broken[*]} would break; bring back what the lines above mark with ! or *"
check_the_check
