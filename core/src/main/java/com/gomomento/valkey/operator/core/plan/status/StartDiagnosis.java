package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells why pods don't start. Pods with the same cause share a sentence. */
final class StartDiagnosis {

    /** Within this time, a kubelet notices its pods. */
    private static final Duration CLAIMING = Duration.ofSeconds(5);

    /** A pod whose image is on its Kubernetes node runs within this time. */
    private static final Duration STARTING = Duration.ofSeconds(15);

    private StartDiagnosis() {}

    static void tell(Situation situation, Draft draft) {
        SortedMap<Reason, List<NodeName>> byCause = new TreeMap<>();
        situation.members().values().stream()
                .filter(member -> member.vitality() == Member.Vitality.STARTING)
                .forEach(member -> cause(member, situation, draft)
                        .ifPresent(cause -> byCause.computeIfAbsent(cause, _ -> new ArrayList<>())
                                .add(member.name())));
        byCause.forEach((cause, pods) -> draft.because(
                cause.kind(),
                "pod " + pods.getFirst() + (pods.size() > 1 ? " and " + (pods.size() - 1) + " more " : " ")
                        + cause.text()));
    }

    private static Optional<Reason> cause(Member member, Situation situation, Draft draft) {
        PodView pod = member.pod().orElseThrow();
        if (pod.trouble().isEmpty()) {
            if (pod.machine().isEmpty() || pod.phase() != PodView.Phase.PENDING) {
                return Optional.empty();
            }
            Instant late = situation.missing().unreachedSince(member).plus(STARTING);
            if (!late.isBefore(situation.now())) {
                return Optional.empty();
            }
            return Optional.of(new Reason(
                    Reason.Kind.PROGRESS,
                    "has not started yet; kubectl describe pod shows whether " + pod.image() + " is being pulled"));
        }
        Optional<String> words = switch (pod.trouble().get()) {
            case PodView.Unschedulable(String message) -> {
                if (!situation.hasBeenActive()) {
                    draft.tellOnce(
                            pod.name().value(),
                            message,
                            Journal.Level.WARN,
                            "operator.controller.bootstrap",
                            "bootstrap blocked: pod cannot be scheduled",
                            "pod",
                            pod.name().value(),
                            "reason",
                            message);
                }
                yield Optional.of("cannot be scheduled: " + missingLabels(situation) + message);
            }
            case PodView.Unclaimed(String message) -> {
                Instant late = situation.missing().silentSince(member).plus(CLAIMING);
                yield late.isBefore(situation.now()) ? Optional.of("cannot start: " + message) : Optional.empty();
            }
            case PodView.Waiting(String reason, String message) ->
                Optional.of("cannot start: " + reason + (message.isBlank() ? "" : ": " + message));
        };
        return words.map(text -> new Reason(Reason.Kind.BLOCKED, text));
    }

    /** Returns a prefix with the zones and labels that no Kubernetes node has. The scheduler's message only counts the nodes that don't match. */
    private static String missingLabels(Situation situation) {
        Placement placement = situation.spec().placement();
        Collection<Machine> machines =
                situation.inputs().surroundings().machines().values();
        if (machines.isEmpty() || machines.stream().anyMatch(machine -> machine.matches(placement))) {
            return "";
        }
        Stream<String> zones = placement.zones().isEmpty()
                ? Stream.empty()
                : Stream.of("zone " + String.join(" or ", placement.zones()));
        return Stream.concat(zones, placement.nodeSelector().entrySet().stream().map(String::valueOf))
                .collect(Collectors.joining(" and ", "no Kubernetes node has ", ", which spec.placement asks for: "));
    }
}
