package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;

/**
 * A standalone server that has restarted in its pod, because somebody has changed the pod's image. It has forgotten its role, so the cluster
 * seems to have lost all pods. But it has loaded its volume. No message may call the cluster empty, and no backup may replace that data.
 */
public final class RestartedServer {

    private RestartedServer() {}

    /** Returns a full member with a volume that is neither primary nor replica any more. */
    public static Optional<LiveMember> find(Situation situation) {
        if (!situation.spec().isStandalone() || Filling.of(situation).isPresent()) {
            return Optional.empty();
        }
        return situation.live().stream()
                .filter(member -> member.hasVolume()
                        && member.record().status().lifecycle() == Lifecycle.ACTIVE
                        && member.follows().isEmpty()
                        && !member.ownsSlots())
                .findFirst();
    }

    /** Reports that the cluster goes on with this server. In a cluster without replicas, it was the primary, and has all that was synced. */
    public static void tell(Member restarted, Situation situation, Draft draft) {
        String sentence = "the server of pod " + restarted.name()
                + " has restarted, and the cluster goes on with the data of its volume";
        draft.because(Reason.Kind.UNSERVED, sentence);
        if (situation.spec().membersPerShard() > 1) {
            draft.losses().noteWrites(sentence + ", which may lack the latest writes");
        }
    }
}
