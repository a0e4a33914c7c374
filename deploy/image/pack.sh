#!/bin/bash
# pack.sh ARCHITECTURE FOLDER NAME: makes the OCI archive FOLDER/image.tar of FOLDER's layers, without Docker. It needs Python.
# shellcheck source=deploy/image/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"

[ $# = 3 ] || fail "usage: pack.sh amd64|arm64 FOLDER NAME"
begin_step "$@"
[ -e "$TARGET/operator/$OPERATOR_HOME/operator.aot" ] || fail "$TARGET has no AOT cache; run train.sh first"
python3 "$RECIPE/mkimage.py" --out "$WORK/image.tar" --name "$3" --architecture "$ARCHITECTURE" --time $FILE_TIME \
    --layer="$TARGET"/{base,runtime,libraries,operator} \
    --user 65532:65532 --env MALLOC_ARENA_MAX=1 --env JAVA_HOME=/opt/java \
    --entrypoint /opt/java/bin/java --entrypoint @/$OPERATOR_HOME/java.args
mv "$WORK/image.tar" "$TARGET"
