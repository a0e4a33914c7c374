package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.LeasePort;
import com.gomomento.valkey.operator.core.reconcile.Leadership;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads and writes the Lease in the namespace of the operator's own pod, which is {@code self}. */
public record Leases(ApiServer api, ObjectName self, InstantSource clock, OnlyOperator only) implements LeasePort {
    private static final String SILENT_SERVERS = Markers.PREFIX + "silent-servers";

    /** The successor of an operator is Ready within this time. */
    private static final long STARTING_SECONDS = 60;

    @Override
    public Optional<Lease> read() {
        return lease(api.get(path() + "/" + Markers.OPERATOR));
    }

    @Override
    public Optional<Lease> replace(Lease seen, String holder, long silentServers) {
        Map<String, Object> body = Models.fields(new LeaseBuilder()
                .withNewMetadata()
                .withName(Markers.OPERATOR)
                .withResourceVersion(seen.version())
                .addToAnnotations(SILENT_SERVERS, Long.toString(silentServers))
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(holder)
                .withLeaseDurationSeconds((int) Leadership.DURATION.toSeconds())
                .withRenewTime(clock.instant().atZone(ZoneOffset.UTC))
                .endSpec()
                .build());
        Answer answer =
                seen.equals(Lease.NONE) ? api.post(path(), body) : api.merge(path() + "/" + Markers.OPERATOR, body);
        return answer.successful() ? lease(answer) : read();
    }

    private String path() {
        return "/apis/coordination.k8s.io/v1/namespaces/" + self.namespace() + "/leases";
    }

    private static Optional<Lease> lease(Answer answer) {
        if (!answer.successful()) {
            return answer.notFound() || answer.forbidden() ? Optional.of(Lease.NONE) : Optional.empty();
        }
        KubeObject spec = answer.body().at("spec");
        String silent = answer.body().annotations().getOrDefault(SILENT_SERVERS, "");
        return Optional.of(new Lease(
                spec.text("holderIdentity").orElse(""),
                spec.text("renewTime").orElse(""),
                silent.matches("\\d{1,9}") ? Long.parseLong(silent) : 0,
                answer.body().resourceVersion()));
    }

    @Override
    public Optional<Set<String>> otherOperators() {
        Answer answer = api.get(ResourceKind.POD.path(self.namespace(), "app=" + Markers.OPERATOR));
        List<KubeObject> pods = answer.body().objects("items");
        if (pods.stream().noneMatch(pod -> pod.objectName().equals(self))) {
            // The call has failed, or the operators do not have this label.
            return Optional.empty();
        }
        Set<String> others = pods.stream()
                .filter(pod -> !pod.objectName().equals(self) && !pod.terminating() && runsOrStarts(pod))
                .map(pod -> pod.objectName().name())
                .collect(Collectors.toSet());
        Optional<String> machine = pods.stream()
                .filter(pod -> pod.objectName().equals(self))
                .findFirst()
                .flatMap(pod -> pod.at("spec").text("nodeName"));
        only.runsOn(others.isEmpty() ? machine : Optional.empty());
        return Optional.of(others);
    }

    private boolean runsOrStarts(KubeObject pod) {
        return pod.at("status").has(Map.of("conditions", List.of(Map.of("type", "Ready", "status", "True"))))
                || pod.metadata()
                        .time("creationTimestamp")
                        .filter(clock.instant().minusSeconds(STARTING_SECONDS)::isBefore)
                        .isPresent();
    }
}
