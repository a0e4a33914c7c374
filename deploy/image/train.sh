#!/bin/bash
# train.sh ARCHITECTURE FOLDER: runs the operator of FOLDER's layers once in its training mode, and adds the AOT cache of the
# classes that it loaded to FOLDER/operator. This also shows that the layers fit together.
# It needs no chroot, because the JVM accepts a cache whose jars have all moved to another folder.
# shellcheck source=deploy/image/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"

begin_step "$@"
for layer in base runtime libraries operator; do
    [ -d "$TARGET/$layer" ] || fail "$TARGET/$layer is missing; run system.sh and operator.sh first"
done
cp -a "$TARGET"/{libraries,operator}/. "$WORK"
mkdir "$WORK/tmp"
loader_of "$ARCHITECTURE" "$TARGET/base"
[ "$ARCHITECTURE" = "$(dpkg --print-architecture)" ] || LOADER=("$TARGET/qemu" "${LOADER[@]}")
cd "$WORK"
sed "s|/$OPERATOR_HOME/|$OPERATOR_HOME/|g" $OPERATOR_HOME/main.args >main.args

run_java() {
    timeout --foreground 1800 env -i "${LOADER[@]}" "$TARGET/runtime/opt/java/bin/java" @$OPERATOR_HOME/jvm.args -Xmx512m \
        "-Djava.io.tmpdir=$WORK/tmp" -XX:AOTConfiguration=training "$@" @main.args >log 2>&1 ||
        fail "the operator's training run for $ARCHITECTURE failed: $(tail -n 20 log)"
}

run_java -XX:AOTMode=record -Dvalkey.operator.training=true
run_java -XX:AOTMode=create -XX:AOTCache=operator.aot
install -m 644 operator.aot "$TARGET/operator/$OPERATOR_HOME"
set_times "$TARGET/operator"
