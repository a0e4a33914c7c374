package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.UnwritablePods;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import java.util.Optional;

/** Tells which running pods get the CPU and memory of the spec in place, and why others must be replaced for it. */
public final class InPlaceResize {

    private InPlaceResize() {}

    /** True if a member lacks nothing but the spec's CPU and memory, and its pod can get these while it runs. */
    public static boolean applies(Member member, Situation situation) {
        return differsInSizeOnly(member, situation)
                && refusal(member, situation).isEmpty();
    }

    /** Returns why a member that differs only in CPU and memory can't get them in place, in Kubernetes' words. */
    public static Optional<String> refusal(Member member, Situation situation) {
        if (!(member instanceof LiveMember live) || !differsInSizeOnly(live, situation)) {
            return Optional.empty();
        }
        PodView pod = live.pod().orElseThrow();
        // The last step of a resize notes the new size on the pod.
        return UnwritablePods.refusal(pod.name(), situation.ledger())
                .or(() -> refusal(pod, situation))
                .or(() -> keepsMemory(live, pod, situation))
                .or(() -> hasMore(pod, situation));
    }

    /** Returns a refusal if the process stays too large after evictions. Fragmentation keeps most of the memory of the removed keys in use. */
    private static Optional<String> keepsMemory(LiveMember member, PodView pod, Situation situation) {
        ClusterSpec spec = situation.inputs().templates().specOf(pod.shard());
        MemoryUse memory = member.report().memory();
        boolean evicted = memory.maxBytes() <= ServerConfig.maxmemory(spec) && memory.usedBytes() <= memory.maxBytes();
        return evicted && !MemoryFit.fitsInto(member, spec.server().resources().memoryBytes())
                ? Optional.of("its server does not give memory back")
                : Optional.empty();
    }

    /** Returns a refusal if a resize would take away memory that somebody else has added. A new pod may get that memory again at admission. */
    private static Optional<String> hasMore(PodView pod, Situation situation) {
        Resources wanted = wanted(pod, situation);
        return PodLimits.of(pod, wanted)
                .filter(limits -> limits.raised()
                        && limits.own().memoryBytes() > wanted.memoryBytes()
                        && wanted.memoryBytes() >= limits.made().memoryBytes())
                .map(_ -> "somebody else has given it more memory");
    }

    private static boolean differsInSizeOnly(Member member, Situation situation) {
        return member.live() && !member.outlivesPod() && situation.inputs().differsInSizeOnly(member);
    }

    private static Optional<String> refusal(PodView pod, Situation situation) {
        Resources wanted = wanted(pod, situation);
        return refusal(pod, wanted.cpu(), wanted.memory(), situation);
    }

    /**
     * Returns why a pod can't get this size now, in the words of the API server or of the kubelet. Empty if nothing is known against
     * it.
     */
    public static Optional<String> refusal(PodView pod, String cpu, String memory, Situation situation) {
        if (pod.sizing().map(Sizing::asked).equals(Optional.of(ServerConfig.limits(cpu, memory)))) {
            return ResizeTries.stuck(pod, situation);
        }
        ResizePod resize = new ResizePod(pod, cpu, memory);
        return Optional.ofNullable(situation.ledger().refusals().get(resize.key()))
                .filter(Ledger.Refusal::definite)
                .map(Ledger.Refusal::reason)
                .or(() -> ResizeTries.overruled(resize, situation));
    }

    /** Returns the CPU and memory that the spec gives to the members of this pod's shard. */
    public static Resources wanted(PodView pod, Situation situation) {
        return situation.inputs().templates().specOf(pod.shard()).server().resources();
    }
}
