package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.pods.RollRule;
import com.gomomento.valkey.operator.core.plan.primaries.HandoverRule;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.NewMembers;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;

/** Every shard rolls by itself, so that in all of them at once a primary hands over or a replica is away. */
final class AllShardsAtOnce {

    private AllShardsAtOnce() {}

    static Planning planning() {
        return HistoricalBug.with(
                Map.of(RollRule.class, new Roll(Integer.MAX_VALUE), HandoverRule.class, new Handover()));
    }

    /** Brings the successors in all shards that are in order, or in so many of them. */
    static final class Roll implements Rule.Repair {

        private final int shards;

        Roll(int shards) {
            this.shards = shards;
        }

        @Override
        public void apply(Situation situation, Draft draft) {
            int rolling = (int) situation.shards().values().stream()
                    .filter(Shard::isReplacing)
                    .count();
            for (Shard shard : situation.shards().values()) {
                boolean outdated = shard.standing().stream()
                        .anyMatch(member -> !situation.inputs().isUpToDate(member));
                if (outdated) {
                    draft.because(Reason.Kind.PROGRESS, "shard " + shard.id().index() + " rolls");
                }
                boolean ready = situation.formed() && !shard.isReplacing() && ViewAgreement.inOrder(shard, situation);
                if (outdated && ready && rolling < shards) {
                    rolling++;
                    shard.seats().stream()
                            .flatMap(seat -> seat.keeper().stream())
                            .filter(member -> !situation.inputs().isUpToDate(member))
                            .findFirst()
                            .ifPresent(old -> draft.act(NewMembers.seat(
                                    shard, old.ordinal(), Optional.of(old.name()), situation, new HashSet<>())));
                }
            }
        }
    }

    /** Lets every shard hand over that is ready for it. */
    static final class Handover implements Rule.Repair {

        @Override
        public void apply(Situation situation, Draft draft) {
            if (!situation.hasQuorum()) {
                return;
            }
            for (Shard shard : situation.shards().values()) {
                shard.owner()
                        .filter(owner ->
                                !situation.inputs().isUpToDate(owner) && ViewAgreement.slotsAgreed(owner, situation))
                        .ifPresent(owner -> shard.live().stream()
                                .filter(member -> !member.equals(owner)
                                        && situation.inputs().isUpToDate(member)
                                        && ViewAgreement.acceptedByAll(member, owner, situation))
                                .findFirst()
                                .ifPresent(heir -> draft.act(new ValkeyAction.Failover(
                                        heir.name(), heir.id(), owner.id(), ValkeyAction.Failover.Mode.GRACEFUL))));
            }
        }
    }
}
