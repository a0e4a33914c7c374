# Builds the operator's image: docker build -f deploy/Dockerfile -t YOUR/IMAGE:TAG .
# The steps are the scripts in deploy/image, which ./dev runs too. They run on the builder's own architecture, also with
# --platform linux/amd64 or linux/arm64. A builder without BuildKit sets neither variable, and builds for its own architecture.

FROM --platform=${BUILDPLATFORM:-linux} docker.io/library/maven:3.9-eclipse-temurin-25 AS operator
ARG TARGETARCH
COPY . /src
RUN /src/deploy/image/operator.sh "$TARGETARCH" /layers

FROM --platform=${BUILDPLATFORM:-linux} docker.io/library/debian:trixie-slim AS layers
ARG TARGETARCH
COPY deploy/image /recipe
RUN /recipe/system.sh "$TARGETARCH" /layers
COPY --from=operator /layers /layers
RUN /recipe/train.sh "$TARGETARCH" /layers

FROM scratch
COPY --from=layers /layers/base/ /
COPY --from=layers /layers/runtime/ /
COPY --from=layers /layers/libraries/ /
COPY --from=layers /layers/operator/ /
ENV MALLOC_ARENA_MAX=1 JAVA_HOME=/opt/java
USER 65532:65532
ENTRYPOINT ["/opt/java/bin/java", "@/opt/valkey-operator/java.args"]
