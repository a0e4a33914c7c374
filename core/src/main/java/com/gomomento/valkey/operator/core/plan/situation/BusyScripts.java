package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.BusyServers;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tells for how long scripts have blocked servers. Such a server answers {@code BUSY} to clients, while its peers and its kubelet call it healthy. */
public final class BusyScripts {

    private BusyScripts() {}

    /** Returns since when a script blocks a member. A pod that is being deleted is not asked, and its server ignores SIGTERM until the script ends. */
    public static Optional<Instant> since(Member member, Situation situation) {
        Optional<Instant> known = situation.recall(BusyServers.SINCE, member.name());
        if (member.report().runsScript() && member.pod().isPresent()) {
            return known.or(() -> Optional.of(situation.now()));
        }
        // The script may end and another begin while the operator hears nothing, so the time begins anew then.
        return member.lost() && !member.ended() && member.report() instanceof NodeReport.NotAsked
                ? known
                : Optional.empty();
    }

    /** Returns the entries of {@link BusyServers#SINCE} for the next step. */
    public static Map<NodeName, Instant> since(Situation situation) {
        Map<NodeName, Instant> times = new TreeMap<>();
        situation
                .members()
                .forEach((name, member) -> since(member, situation).ifPresent(time -> times.put(name, time)));
        return times;
    }

    /** Returns the slots of the primaries that scripts block. */
    public static SlotSet slots(Situation situation) {
        return SlotSet.union(situation.members().values().stream()
                .filter(member -> since(member, situation).isPresent())
                .flatMap(member -> member.nodeId().map(situation::believedSlots).stream())
                .toList());
    }
}
