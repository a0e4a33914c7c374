package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.ResizeTries;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells users that pods have other limits than their ValkeyConfig says, and what follows from it. */
final class SizeConditions {

    private SizeConditions() {}

    /** Returns the condition {@code ResourcesDiffer}, if it is true. It names the first pod of each kind, and counts the others. */
    static Optional<Condition> of(Situation situation) {
        List<String> others = new ArrayList<>();
        List<String> stuck = new ArrayList<>();
        for (LiveMember member : running(situation)) {
            ShardMemory.limits(member, situation).ifPresent(limits -> {
                setByOthers(member, limits).ifPresent(others::add);
                notResized(member, limits, situation).ifPresent(stuck::add);
            });
        }
        String message = Stream.of(stuck, others)
                .filter(sentences -> !sentences.isEmpty())
                .map(sentences ->
                        sentences.getFirst() + (sentences.size() > 1 ? " (" + sentences.size() + " pods in all)" : ""))
                .collect(Collectors.joining("; "));
        return message.isEmpty()
                ? Optional.empty()
                : Optional.of(new Condition(
                        "ResourcesDiffer", true, stuck.isEmpty() ? "SetByOthers" : "NotResized", message));
    }

    private static List<LiveMember> running(Situation situation) {
        return situation.live().stream().filter(member -> !member.outlivesPod()).toList();
    }

    private static Optional<String> setByOthers(LiveMember member, PodLimits limits) {
        Limits made = ServerConfig.limits(limits.made().cpu(), limits.made().memory());
        if (!limits.lowered() && !limits.raised() && limits.own().cpuMillis() == made.cpuMillis()) {
            return Optional.empty();
        }
        long maxmemory = member.report().memory().maxBytes();
        return Optional.of("a LimitRange, a webhook or a resize has given pod " + member.name() + " the limits "
                + words(limits.own()) + " instead of " + words(made) + "; its maxmemory is " + amount(maxmemory)
                + " and follows the smallest pod of its shard");
    }

    private static Optional<String> notResized(Member member, PodLimits limits, Situation situation) {
        PodView pod = member.pod().orElseThrow();
        if (pod.sizing().isEmpty()) {
            return Optional.empty();
        }
        Sizing sizing = pod.sizing().get();
        Optional<String> stuck = ResizeTries.stuck(pod, situation);
        if (stuck.isPresent()) {
            return Optional.of("pod " + pod.name() + " still has " + words(sizing.inForce()) + " instead of "
                    + words(sizing.asked()) + ": " + stuck.get());
        }
        long bytes = sizing.inForce().memoryBytes();
        if (FullSyncMemory.noted(pod) == 0
                && sizing.settled()
                && bytes > limits.own().memoryBytes()) {
            return Optional.of("pod " + pod.name() + " keeps " + amount(bytes)
                    + " of memory from a full sync until it is replaced, because Kubernetes does not take memory back");
        }
        return Optional.empty();
    }

    /** Returns why servers don't run with the user's {@code maxmemory}, if a pod is too small for it. */
    static Optional<String> loweredMaxmemory(Situation situation) {
        return running(situation).stream()
                .flatMap(member -> ShardMemory.limits(member, situation)
                        .filter(limits ->
                                limits.usersMaxmemory().isPresent() && limits.maxmemory() < limits.maxmemoryAsMade())
                        .map(limits -> "maxmemory is " + amount(limits.maxmemoryAsMade()) + ", but pod " + member.name()
                                + " has a memory limit of "
                                + amount(limits.own().memoryBytes()) + ", so the operator lowers it to "
                                + amount(limits.maxmemory())
                                + " in that shard; lower maxmemory, or change what sets the limit")
                        .stream())
                .findFirst();
    }

    private static String words(Limits limits) {
        return "cpu " + (limits.cpuMillis() == 0 ? "unlimited" : limits.cpuMillis() + "m") + ", memory "
                + amount(limits.memoryBytes());
    }

    private static String amount(long bytes) {
        return bytes == 0 ? "unlimited" : MemoryFit.mebibytes(bytes);
    }
}
