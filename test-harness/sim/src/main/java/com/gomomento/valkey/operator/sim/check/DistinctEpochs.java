package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * S11: a node that claims slots has a config epoch above 0. Two nodes that claim slots before they know any other node
 * have different epochs. Once nodes know each other, the engine finds free epochs by itself. Standalone servers may have the same term, because the Service chooses between them.
 */
public final class DistinctEpochs extends Invariant {

    /**
     * The epoch with which each node claimed slots while it knew no other node. The engine assigns all later epochs.
     */
    private final Map<NodeId, Long> claimedAlone = new TreeMap<>();

    /** Checks the world that {@code truth} shows. */
    public DistinctEpochs(Truth truth) {
        super("S11 Epoch", truth);
    }

    @Override
    public void afterCommand(ValkeyAction action, Server server) {
        if (!(action instanceof ValkeyAction.ClaimSlots) || server.standalone().isPresent()) {
            return;
        }
        check(server.configEpoch() > 0, action.node() + " claims slots with config epoch 0");
        boolean alone = server.report().view().size() == 1;
        if (!alone) {
            return;
        }
        claimedAlone.put(server.id(), server.configEpoch());
        truth().roster().find(server.id()).ifPresent(claimant -> {
            for (Roster.Instance other : truth().roster().existing(claimant.clusterUid())) {
                boolean owner = !other.equals(claimant)
                        && truth().podStays(other)
                        && Objects.equals(
                                claimedAlone.get(other.server().id()),
                                other.server().configEpoch())
                        && !Truth.ownSlots(other.server()).isEmpty();
                check(
                        !owner || other.server().configEpoch() != server.configEpoch(),
                        claimant + " and " + other + " claim slots with the same config epoch");
            }
        });
    }
}
