package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells of primaries that answer the operator like healthy ones, but refuse the writes of clients. */
final class RefusedWrites {

    /** A full server goes a little above and below {@code maxmemory}, as clients come and go. */
    private static final double FULL = 0.99;

    private RefusedWrites() {}

    static void tell(Situation situation, Draft draft) {
        Map<String, String> directives = situation.spec().server().directives();
        boolean snapshots = directives.getOrDefault("save", "").chars().anyMatch(Character::isDigit);
        if (snapshots && !"no".equalsIgnoreCase(directives.get("stop-writes-on-bgsave-error"))) {
            first(situation, answer -> answer.load().details().snapshotFailed())
                    .ifPresent(
                            member -> draft.because(
                                    Reason.Kind.BLOCKED,
                                    "pod " + member.name()
                                            + " refuses writes and new replicas, because its last snapshot has failed;"
                                            + " its log has the cause; set the directive save to an empty text, since no pod starts from a snapshot"));
        }
        // The cluster stays Active, because autoscaling would stop otherwise.
        if (directives.getOrDefault("maxmemory-policy", "noeviction").equalsIgnoreCase("noeviction")) {
            first(situation, answer -> isFull(answer.memory()))
                    .ifPresent(
                            member -> draft.advise(
                                    "pod " + member.name() + " has reached maxmemory and may not evict keys, so it"
                                            + " refuses writes; raise resources.memory, or set maxmemory-policy if the cluster may lose keys"));
        }
    }

    private static boolean isFull(NodeReport.MemoryUse memory) {
        return memory.maxBytes() > 0 && memory.usedBytes() >= FULL * memory.maxBytes();
    }

    private static Optional<LiveMember> first(Situation situation, Predicate<NodeReport.Reachable> refuses) {
        return situation.live().stream()
                .filter(member ->
                        member.ownsSlots() && member.answer().filter(refuses).isPresent())
                .findFirst();
    }
}
