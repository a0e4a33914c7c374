package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;

/**
 * Gap: a member is not up, or members don't agree.
 *
 * <p>Action: report what the cluster waits for, in the words of Kubernetes and the servers.
 *
 * <p>Evidence: pods, the servers' answers and every view.
 *
 * <p>Guard: none is needed.
 *
 * <p>Invariants: S18.
 */
public final class DiagnosisRule implements Rule.Repair {

    /** How often to poll while servers start. */
    static final Duration START_POLL = Duration.ofMillis(500);

    private static final Duration LATE_POLL = Duration.ofSeconds(2);

    @Override
    public void apply(Situation situation, Draft draft) {
        MemberDiagnosis.tellKills(situation, draft);
        situation.members().values().forEach(member -> MemberDiagnosis.tell(member, situation, draft));
        StartDiagnosis.tell(situation, draft);
        VolumeHealth.tell(situation, draft);
        RefusedWrites.tell(situation, draft);
        ClusterDiagnosis.tell(situation, draft);
    }

    /** Returns how soon to poll again: {@code atFirst}, or 2 s once the cluster has been unsettled for long. */
    static Duration poll(Duration atFirst, Situation situation) {
        return situation.isStuck() ? LATE_POLL : atFirst;
    }
}
