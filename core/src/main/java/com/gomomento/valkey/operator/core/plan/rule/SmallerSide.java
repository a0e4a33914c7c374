package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import java.util.Optional;

/**
 * Keeps the smaller side of a network partition from becoming a majority. A takeover, or giving up or replacing a lost shard, changes who may vote. A
 * primary on the operator's side would then serve again, beside the successor that the other side has elected.
 */
public final class SmallerSide {

    private SmallerSide() {}

    /** True if lost slots must not get a new owner yet. Tells users why, and raises epochs if that is what is missing. */
    public static boolean mustWait(Situation situation, Draft draft) {
        return awaitsReplica(situation, draft) || EpochLead.isLacking(situation, draft);
    }

    /** Like {@link #mustWait}, for a takeover. It does not wait if the primaries that are missing are too few to have elected anybody. */
    public static boolean holdsTakeover(Situation situation, Draft draft) {
        return EpochLead.isMajorityMissing(situation) && mustWait(situation, draft);
    }

    /** True if a primary is in a minority, and has a replica that only its kubelet reaches. Tells users so. */
    private static boolean awaitsReplica(Situation situation, Draft draft) {
        Optional<Member> beyond = situation.shards().values().stream()
                .flatMap(shard -> shard.owner().filter(owner -> isInMinority(owner, situation)).stream()
                        .flatMap(owner -> shard.members().stream().filter(member -> isCutOffFrom(owner, member))))
                .findFirst();
        beyond.ifPresent(member -> draft.because(
                Reason.Kind.UNSERVED,
                "lost slots get a new primary once pod " + member.name()
                        + " answers, which runs and may have been elected; repair the network, or delete that pod"));
        return beyond.isPresent();
    }

    /** With {@code cluster-require-full-coverage}, a primary of the majority refuses clients, too, as long as any slot is lost. */
    private static boolean isInMinority(LiveMember primary, Situation situation) {
        boolean needsAllSlots = situation.spec().writeConditions().needAllSlots();
        return !primary.serves() && !(needsAllSlots && Succession.reachesMajority(primary));
    }

    /** A pod on a lost Kubernetes node is still called Ready, but its kubelet is silent. {@link EpochLead} outranks it if it was elected. */
    private static boolean isCutOffFrom(LiveMember primary, Member replica) {
        return replica.silent()
                && replica.vouchedFor()
                && !replica.isOnLostNode()
                && !replica.hangs()
                && !replica.loads()
                && Guards.dead(primary.report(), replica.nodeId().orElseThrow());
    }
}
