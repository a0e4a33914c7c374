#!/bin/bash
# train.sh ARCHITECTURE FOLDER: runs each program of FOLDER's layers once for training, and adds the AOT caches of the
# classes that they loaded to FOLDER/operator. This also shows that the layers fit together.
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
sed "s|/$OPERATOR_HOME/|$OPERATOR_HOME/|g" $OPERATOR_HOME/main.args | cat $OPERATOR_HOME/jvm.args - >operator.args
for program in mover volume; do
    sed "/^-XX:AOTCache=/d; s|/$OPERATOR_HOME/|$OPERATOR_HOME/|g; s|Main$|Training|" $OPERATOR_HOME/$program.args >$program.args
done

# run_java PROGRAM FLAG...
run_java() {
    timeout --foreground 1800 env -i AWS_EC2_METADATA_DISABLED=true RUST_LOG=info "${LOADER[@]}" "$TARGET/runtime/opt/java/bin/java" -Xmx512m \
        "-Djava.io.tmpdir=$WORK/tmp" "-XX:AOTConfiguration=$1.training" "${@:2}" "@$1.args" >"$1.log" 2>&1 ||
        fail "the $1's training run for $ARCHITECTURE failed: $(tail -n 20 "$1.log")"
}

# train PROGRAM FLAG...
train() {
    run_java "$@" -XX:AOTMode=record
    run_java "$1" -XX:AOTMode=create "-XX:AOTCache=$1.aot"
}

# Side by side, because each keeps little more than one core busy. Both end before their folder is removed.
train operator -Dvalkey.operator.training=true &
operator=$!
# Without a folder to unpack it into, the mover must find the native library of zstd in the image.
(train mover -DZstdTempFolder=absent && train volume) &
status=0
wait $! || status=1
wait $operator || status=1
[ $status = 0 ] || exit 1 # they have said why
install -m 644 {operator,mover,volume}.aot "$TARGET/operator/$OPERATOR_HOME"
set_times "$TARGET/operator"
