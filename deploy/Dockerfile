# Builds the operator's image with Docker: docker build -f deploy/Dockerfile -t YOUR/IMAGE:TAG .
# ./dev builds the same image without Docker, in test-harness/local/lib/operator.sh. Keep the steps of both the same.

# Builds the operator and a Java runtime with only the modules it needs, and arranges both in layers.
FROM maven:3.9-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -q -pl operator-app -am package -Dmaven.test.skip=true -DskipUnitTests -Dspotless.check.skip=true
RUN mkdir -p /layers/runtime/opt \
    && jlink --add-modules "$(paste -sd, deploy/image/modules)" --no-header-files --no-man-pages \
        --output /layers/runtime/opt/java \
    && deploy/image/layers.sh /src /layers 1796083200 \
    && cd /layers/operator/opt/valkey-operator \
    && { cat jvm.args && echo -XX:AOTCache=/opt/valkey-operator/operator.aot && cat main.args; } > java.args

# A minimal Debian with only four packages.
FROM debian:sid-slim AS base
RUN apt-get update && mkdir -p /download /base/usr/bin /base/usr/sbin /base/usr/lib /base/usr/lib64 \
        /base/etc /base/tmp /base/proc /base/dev \
    && cd /download && apt-get download libc6 libgcc-s1 libstdc++6 zlib1g \
    && for folder in bin sbin lib lib64; do ln -s "usr/$folder" "/base/$folder"; done \
    && for package in *.deb; do dpkg -x "$package" /base; done \
    && rm -rf /base/usr/share/doc /base/usr/share/man /base/usr/share/locale /base/usr/lib/x86_64-linux-gnu/gconv \
    && chmod 1777 /base/tmp \
    && echo 'operator:x:65532:65532::/tmp:/nonexistent' > /base/etc/passwd \
    && echo 'operator:x:65532:' > /base/etc/group

FROM scratch AS image
COPY --from=base /base/ /
COPY --from=build /layers/runtime/ /
COPY --from=build /layers/libraries/ /
COPY --from=build /layers/operator/ /
ENV MALLOC_ARENA_MAX=1 JAVA_HOME=/opt/java
USER 65532:65532
ENTRYPOINT ["/opt/java/bin/java", "@/opt/valkey-operator/java.args"]

# Runs the operator once without a cluster, to create the AOT cache of the classes that it loads.
FROM image AS training
ENV JDK_AOT_VM_OPTIONS=-Xmx512m
RUN ["/opt/java/bin/java", "@/opt/valkey-operator/jvm.args", "-XX:AOTCacheOutput=/tmp/operator.aot", \
    "-Dvalkey.operator.training=true", "@/opt/valkey-operator/main.args"]

FROM image
COPY --from=training /tmp/operator.aot /opt/valkey-operator/operator.aot
