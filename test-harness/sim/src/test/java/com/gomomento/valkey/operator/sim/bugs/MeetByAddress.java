package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.OtherPlanner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.peers.ForgetRule;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Members that are lost are introduced anew at the address that was written down for them, without asking who answers there,
 * until they return. An address that a dead pod has left may by then belong to a pod of another cluster.
 */
final class MeetByAddress implements Rule.Repair {

    private static final Duration POLL = Duration.ofSeconds(2);

    static Planning planning() {
        Rule.Repair nobody = (situation, draft) -> {
            // Nobody is ever forgotten.
        };
        List<Rule> rules = new ArrayList<>(OtherPlanner.productRules());
        rules.replaceAll(rule -> rule instanceof ForgetRule ? nobody : rule);
        rules.addFirst(new MeetByAddress());
        return OtherPlanner.of(rules);
    }

    @Override
    public void apply(Situation situation, Draft draft) {
        for (LiveMember host : situation.live()) {
            List<ValkeyAction.Peer> peers = new ArrayList<>();
            for (Member lost : situation.lostById().values()) {
                lost.record()
                        .status()
                        .podIp()
                        .ifPresent(ip -> peers.add(new ValkeyAction.Peer(lost.name(), host.id(), ip)));
            }
            if (!peers.isEmpty()) {
                draft.wakeWithin(POLL);
                draft.act(new ValkeyAction.Meet(host.name(), host.id(), peers));
            }
        }
    }
}
