package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.Optional;

/**
 * Tells when open slots wait for an upgrade. A move key by key begins only if its target can read the keys of its source. But a replica
 * with a newer release may take the source's place half way, and so may a pod that starts from its volume. The keys can't go back
 * either, so the target has to be replaced while the slots are open. Its replicas have the same open slots, and go on with them.
 */
final class StalledMoves {

    private StalledMoves() {}

    /** True if no migration runs, and no open slot has a target that can read the keys of its source. */
    static boolean awaitUpgrade(Situation situation) {
        return situation.live().stream()
                .allMatch(member -> member.report().migrations().stream().noneMatch(SlotMigration::active)
                        && member.self().openSlots().stream().allMatch(open -> awaitsUpgrade(member, open, situation)));
    }

    private static boolean awaitsUpgrade(Member member, OpenSlot open, Situation situation) {
        Optional<Reachable> here = lead(member, situation);
        Optional<Reachable> there = situation.member(open.peer()).flatMap(peer -> lead(peer, situation));
        return here.isPresent()
                && there.isPresent()
                && !(open.outgoing()
                        ? Guards.canRead(there.get(), here.get())
                        : Guards.canRead(here.get(), there.get()));
    }

    private static Optional<Reachable> lead(Member member, Situation situation) {
        return situation.shardOf(member).lead().map(LiveMember::report);
    }
}
