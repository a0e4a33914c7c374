package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.state.NodeLifecycles;
import java.util.Optional;

/** Finds out for {@link NodeLifecycles} how far a member has come. */
public final class MemberLifecycle {

    private MemberLifecycle() {}

    /** Returns what the ValkeyNode should say. What can't be seen now keeps its last value. */
    public static NodeRecord.Status status(Member member, Situation situation) {
        NodeRecord.Status before = member.record().status();
        return new NodeRecord.Status(
                lifecycle(member, situation),
                member.role(),
                before.podUid().or(() -> member.pod().map(PodView::uid)),
                member.pod().flatMap(PodView::ip).or(before::podIp),
                member.nodeId());
    }

    public static Lifecycle lifecycle(Member member, Situation situation) {
        return NodeLifecycles.next(
                member.record().status().lifecycle(), leaves(member, situation), () -> joined(member, situation));
    }

    private static boolean leaves(Member member, Situation situation) {
        if (member.lost()) {
            return true;
        }
        Shard shard = situation.shardOf(member);
        return !shard.wanted() || shard.replaced().stream().anyMatch(member::is);
    }

    private static boolean joined(Member member, Situation situation) {
        Shard shard = situation.shardOf(member);
        Optional<LiveMember> lead = shard.lead();
        return lead.isPresent()
                && (situation.complete() || shard.owner().isPresent())
                && ViewAgreement.acceptedByAll(member, lead.get(), situation);
    }
}
