#!/bin/bash
# operator.sh ARCHITECTURE FOLDER [--sbom]: compiles the operator and the mover, and makes the layers FOLDER/libraries, which seldom
# changes, and FOLDER/operator. It needs Maven and JDK 25, and writes nothing into the checkout.
# With --sbom, it also describes the libraries in FOLDER/libraries.cdx.json and FOLDER/mover.cdx.json.
# shellcheck source=deploy/image/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"

begin_step "$@"
if [ "$ARCHITECTURE" = amd64 ]; then glide=linux-x86_64 zstd=linux/amd64; else glide=linux-aarch_64 zstd=linux/aarch64; fi
case ${3:-} in
    "") goals=(package) ;;
    --sbom) goals=(package org.cyclonedx:cyclonedx-maven-plugin:makeBom) ;;
    *) fail "there is no option '$3'; allowed is --sbom" ;;
esac

ship_maven -pl operator-app,mover -am "-Dglide.classifier=$glide" -Dmaven.test.skip=true "${goals[@]}"
if [ "${3:-}" ]; then
    cp "$WORK/maven/operator-app/bom.json" "$TARGET/libraries.cdx.json"
    cp "$WORK/maven/valkey-operator-mover/bom.json" "$TARGET/mover.cdx.json"
fi

mkdir -p "$WORK"/{libraries,operator}/$OPERATOR_HOME/lib
for jar in "$WORK"/maven/operator-app/{operator-app-*,lib/*}.jar; do
    layer=libraries
    [[ ${jar##*/} != @(valkey-operator|operator-app)-* ]] || layer=operator
    install -m 644 "$jar" "$WORK/$layer/$OPERATOR_HOME/lib/"
done
home=$WORK/operator/$OPERATOR_HOME
install -m 644 "$CHECKOUT/LICENSE" "$home"
cat "$RECIPE"/{jvm,small-fleet}.args >"$home/jvm.args"
# The AOT cache is valid for exactly this class path, so it is spelt out and sorted.
{
    echo "-cp"
    find "$WORK"/{libraries,operator} -name '*.jar' -printf "/$OPERATOR_HOME/lib/%f\n" | LC_ALL=C sort | paste -sd:
    echo com.gomomento.valkey.operator.app.Main
} >"$home/main.args"
echo "-XX:AOTCache=/$OPERATOR_HOME/operator.aot" | cat "$home/jvm.args" - "$home/main.args" >"$home/java.args"
echo "-XX:AOTCache=/$OPERATOR_HOME/operator.aot" | cat "$RECIPE"/{jvm,large-fleet}.args - "$home/main.args" >"$home/large-fleet.args"

# The mover's own jars have their own folder. It shares the others with the operator.
mkdir -p "$WORK"/{libraries,operator}/$OPERATOR_HOME/mover
mover_path=()
for jar in "$WORK"/maven/valkey-operator-mover/{valkey-operator-mover-*,lib/*}.jar; do
    layer=libraries folder=lib
    [[ ${jar##*/} != valkey-operator-* ]] || layer=operator
    if [ ! -e "$WORK/$layer/$OPERATOR_HOME/lib/${jar##*/}" ]; then
        folder=mover
        install -m 644 "$jar" "$WORK/$layer/$OPERATOR_HOME/mover/"
    fi
    mover_path+=("/$OPERATOR_HOME/$folder/${jar##*/}")
done
# zstd-jni would otherwise unpack its native library into /tmp, which hardened Kubernetes nodes mount noexec.
(cd "$WORK" && "${JAVA_HOME:+$JAVA_HOME/bin/}jar" -xf libraries/$OPERATOR_HOME/mover/zstd-jni-*.jar "$zstd")
install -m 644 "$WORK/$zstd"/libzstd-jni-*.so "$WORK/libraries/$OPERATOR_HOME/mover/"
mover_args() {
    echo "-XX:AOTCache=/$OPERATOR_HOME/mover.aot"
    echo "-Djava.library.path=/$OPERATOR_HOME/mover"
    cat "$@"
    echo "-cp"
    printf '%s\n' "${mover_path[@]}" | LC_ALL=C sort | paste -sd:
    echo com.gomomento.valkey.operator.mover.Main
}
mover_args "$RECIPE/mover.args" >"$home/mover.args"
mover_args "$RECIPE"/{mover,small-mover}.args >"$home/small-mover.args"
{
    echo "-XX:AOTCache=/$OPERATOR_HOME/volume.aot"
    cat "$RECIPE/volume.args"
    echo "-cp"
    printf '%s\n' "${mover_path[@]}" | grep -E '/valkey-operator-(core|mover)-' | LC_ALL=C sort | paste -sd:
    echo com.gomomento.valkey.operator.mover.volume.VolumeMain
} >"$home/volume.args"
set_times "$WORK"/{libraries,operator}
rm -rf "${TARGET:?}"/{libraries,operator}
mv "$WORK"/{libraries,operator} "$TARGET"
