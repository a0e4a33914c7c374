# Builds the operator's image: docker build -f deploy/Dockerfile -t YOUR/IMAGE:TAG .
# The steps are the scripts in deploy/image, which ./dev runs too. The image is for the builder's architecture, or for that of --platform.

FROM docker.io/library/maven:3.10-eclipse-temurin-25 AS operator
COPY . /src
RUN /src/deploy/image/operator.sh "$(dpkg --print-architecture)" /layers

FROM docker.io/library/debian:trixie-slim AS layers
COPY deploy/image /recipe
RUN /recipe/system.sh "$(dpkg --print-architecture)" /layers
COPY --from=operator /layers /layers
RUN /recipe/train.sh "$(dpkg --print-architecture)" /layers

FROM scratch
COPY --from=layers /layers/base/ /
COPY --from=layers /layers/runtime/ /
COPY --from=layers /layers/libraries/ /
COPY --from=layers /layers/operator/ /
ENV MALLOC_ARENA_MAX=1 JAVA_HOME=/opt/java
USER 65532:65532
ENTRYPOINT ["/opt/java/bin/java", "@/opt/valkey-operator/java.args"]
