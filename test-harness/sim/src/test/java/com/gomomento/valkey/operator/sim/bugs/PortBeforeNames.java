package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Map;
import java.util.TreeMap;

/** A server announces its outside port while the others still send clients to the addresses of pods. */
final class PortBeforeNames implements Rule.Repair {
    @Override
    public void apply(Situation situation, Draft draft) {
        situation.live().stream()
                .filter(Member::ownsSlots)
                .findFirst()
                .ifPresent(member -> draft.act(new ValkeyAction.SetDirectives(
                        member.name(), member.id(), new TreeMap<>(Map.of(Announcement.PORT, "32001")))));
    }
}
