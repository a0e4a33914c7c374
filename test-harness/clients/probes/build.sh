#!/bin/bash
# Builds the probes with the blocks of examples/clients and examples/queues. The last line that it prints is their folder.
set -euo pipefail
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=/dev/null # checked with ./dev
. "$ROOT/test-harness/local/lib/all.sh"

RUBY_PACKAGE=ruby=4.0.6
PHPREDIS_AND_REDIS_RB="6.2.0 6.0.0"

# unpack_php_and_ruby: makes the programs ./php and ./ruby, which have their libraries.
unpack_php_and_ruby() {
    local root=$PWD/debian release gems
    rm -rf "$root"
    unpack_debian forky "$root" php8.4-{cli,common,redis,igbinary} libc6 libedit2 libargon2-1 libpcre2-8-0 libsodium26 libssl3t64 \
        libxml2-16 zlib1g liblz4-1 libzstd1 libtinfo6 libbsd0 libmd0 ruby-redis{,-client,-clustering,-cluster-client} ruby-connection-pool
    ensure_conda "$RUBY_PACKAGE"
    gems=("$root"/usr/share/rubygems-integration/all/gems/*/lib)
    program php "$root/usr/lib64/ld-linux-x86-64.so.2" --library-path "$root/usr/lib/x86_64-linux-gnu" "$root/usr/bin/php8.4" -n \
        -d extension_dir="$root/usr/lib/php/20240924" -d extension=igbinary -d extension=redis
    program ruby "$(conda_folder "$RUBY_PACKAGE")/bin/ruby" "${gems[@]/#/-I}"
    release="$(./php -r 'echo phpversion("redis");') $(./ruby -rredis -e 'print Redis::VERSION')"
    [ "$release" = "$PHPREDIS_AND_REDIS_RB" ] ||
        die "Debian forky has phpredis and redis-rb $release, and not $PHPREDIS_AND_REDIS_RB; change the versions in $0 and in docs/user/CLIENTS.md"
}

# program NAME COMMAND...: a script that runs the command with further arguments.
program() {
    printf '#!/bin/bash\nexec %s "$@"\n' "$(printf '%q ' "${@:2}")" >"$1"
    chmod +x "$1"
}

clients=$("$ROOT/test-harness/clients/writers/build.sh" | tail -1)
"$ROOT/test-harness/clients/queues/build.sh" >/dev/null
folder=$CACHE/examples
ensure_jdk25
ensure_go
step "Examples"
mkdir -p "$folder"
cd "$folder"
rm -f ./*.{go,java,mjs,php,py,rb}
cp "$ROOT"/examples/{clients,queues}/*.* "$ROOT"/test-harness/clients/probes/*.* .

libraries=$(cat build.sh package*.json ./*.xml - <<<"$NODE_PACKAGE" | sha256sum)
if [ "$(cat libraries 2>/dev/null)" != "$libraries" ]; then
    ensure_conda "$NODE_PACKAGE"
    ln -sf "$(conda_folder "$NODE_PACKAGE")/bin/node" node
    PATH=$(conda_folder "$NODE_PACKAGE")/bin:$PATH npm ci --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error >&2
    for library in jedis redisson spring; do
        rm -rf "$library"
        maven -q -f "$folder/$library.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
            "-DoutputDirectory=$folder/$library"
    done
    unpack_php_and_ruby
    echo "$libraries" >libraries
fi

compile() { "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -proc:none -d "$1" -cp "$2/*" MountedFiles.java Probe.java "${@:3}"; }
sources=$(cat libraries ./*.{go,java} go.mod "$clients/sources" | sha256sum)
if [ "$(cat sources 2>/dev/null)" != "$sources" ]; then
    "$GO" build -trimpath -buildvcs=false -o probe .
    compile lettuce "$clients/java" WithLettuce.java LettuceProbe.java
    compile jedis jedis WithJedis.java JedisProbe.java
    compile redisson redisson WithRedisson.java RedissonProbe.java
    compile spring spring WithLettuce.java ValkeyConfiguration.java SpringProbe.java
    echo "$sources" >sources
fi
step_done
printf '\n%s\n' "$folder"
