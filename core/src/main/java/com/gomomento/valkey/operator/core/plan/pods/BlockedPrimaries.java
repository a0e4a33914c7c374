package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reports the writes that a blocked primary may have answered after its pod was deleted. A kubelet gives a server 2 s at least. If a long
 * transaction ends in that time, the server answers it and all that has queued up, and exits before anybody can compare its offset.
 *
 * <p>The exit code tells the cases apart. A server that stays blocked is killed, and has answered nothing more. With a volume, the files tell.
 */
public final class BlockedPrimaries {

    /** The pods of primaries without a volume that were blocked, and have not answered since, by UID. */
    public static final Memory<String, NodeName> UNHEARD = Memory.preventingRest("blocked-primaries");

    private BlockedPrimaries() {}

    static void tell(Situation situation, Draft draft) {
        for (Member member : situation.members().values()) {
            if (isRemembered(member, situation) && hasEndedByItself(member, situation)) {
                draft.losses().noteWrites(sentence(member));
            }
        }
    }

    /** Returns the entries of {@link #UNHEARD} for the next step. */
    public static Map<String, NodeName> unheard(Situation situation) {
        Map<String, NodeName> unheard = new TreeMap<>();
        for (Member member : situation.members().values()) {
            if (isBlockedPrimary(member) || isRemembered(member, situation)) {
                member.record().status().podUid().ifPresent(uid -> unheard.put(uid, member.name()));
            }
        }
        return unheard;
    }

    private static boolean isBlockedPrimary(Member member) {
        return member.silent()
                && (member.hangs() || member.report().runsScript())
                && !member.hasVolume()
                && member.role().equals(Optional.of(Role.PRIMARY));
    }

    /** If the server answers again, LostWritesRule compares its offset. */
    private static boolean isRemembered(Member member, Situation situation) {
        return member.record()
                        .status()
                        .podUid()
                        .flatMap(uid -> situation.cluster().memories().get(UNHEARD, uid))
                        .isPresent()
                && !(member.report() instanceof NodeReport.Reachable)
                && situation
                        .cluster()
                        .published()
                        .flatMap(ClusterStatus::loss)
                        .filter(told -> told.contains(sentence(member)))
                        .isEmpty();
    }

    private static boolean hasEndedByItself(Member member, Situation situation) {
        return member.pod().filter(PodView::hasShutDown).isPresent()
                || situation.cluster().kubernetes().details().shutDown().contains(member.name());
    }

    private static String sentence(Member member) {
        return "shard " + member.shard().index() + " may have lost acknowledged writes: its primary " + member.name()
                + " was blocked, and went on for a moment after its pod was deleted";
    }
}
