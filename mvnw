#!/bin/sh
# Runs Maven with JDK 25. It takes the Maven on the PATH. Without one, it downloads Maven once from the repository in MVNW_REPOURL.
set -eu

root=$(cd "$(dirname "$0")" && pwd)
settings=$("${JAVA_HOME:+$JAVA_HOME/bin/}java" -XshowSettings:properties -version 2>&1 || true)
case $settings in
    *'version "25'*) ;;
    *)
        echo "mvnw: the build needs JDK 25; set JAVA_HOME to one, or put its java first on the PATH" >&2
        exit 1
        ;;
esac
JAVA_HOME=${settings#*"java.home = "}
export JAVA_HOME="${JAVA_HOME%%"
"*}"

# Compilers and tests have their own JVMs. Maven's optimising JIT and a concurrent collector would only take time from them.
export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}"
if command -v mvn >/dev/null; then
    exec mvn --threads 1C "$@"
fi
maven=$("$JAVA_HOME/bin/java" "$root/.mvn/FetchMaven.java")
exec sh "$maven/bin/mvn" --threads 1C "$@"
