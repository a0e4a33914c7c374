#!/bin/bash
# Builds the probes with the blocks of examples/clients and examples/queues. The last line that it prints is their folder.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

clients=$("$ROOT/test-harness/clients/writers/build.sh" | tail -1)
"$ROOT/test-harness/clients/queues/build.sh" >/dev/null
folder=$CACHE/examples
ensure_jdk25
ensure_go
step "Examples"
mkdir -p "$folder"
cd "$folder"
rm -f ./*.{go,java,mjs,py}
cp "$ROOT"/examples/{clients,queues}/*.* "$ROOT"/test-harness/clients/probes/*.* .

libraries=$(cat build.sh package*.json ./*.xml - <<<"$NODE_PACKAGE" | sha256sum)
if [ "$(cat libraries 2>/dev/null)" != "$libraries" ]; then
    ensure_conda "$NODE_PACKAGE"
    ln -sf "$(conda_folder "$NODE_PACKAGE")/bin/node" node
    PATH=$(conda_folder "$NODE_PACKAGE")/bin:$PATH npm ci --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error >&2
    for library in jedis spring; do
        rm -rf "$library"
        maven -q -f "$folder/$library.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
            "-DoutputDirectory=$folder/$library"
    done
    echo "$libraries" >libraries
fi

"$GO" build -trimpath -buildvcs=false -o probe .
compile() { "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -proc:none -d "$1" -cp "$2/*" MountedFiles.java Probe.java "${@:3}"; }
compile lettuce "$clients/java" WithLettuce.java LettuceProbe.java
compile jedis jedis WithJedis.java JedisProbe.java
compile spring spring WithLettuce.java ValkeyConfiguration.java SpringProbe.java
step_done
printf '\n%s\n' "$folder"
