package com.gomomento.valkey.operator.core.plan.resources;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.UnwritablePods;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the notes on memory that an unwritable pod does not take. Other annotations wait for its successor. */
public final class UnwrittenSizes {

    private static final Set<String> NAMES =
            Set.of(Markers.RESIZED_TO, Markers.OWN_SIZE, Markers.FOLLOWS_LIMITS, ShardMemory.LOWERED_TO);

    private UnwrittenSizes() {}

    /** Returns the entries of {@link UnwritablePods#NOTES} for the step after these actions. */
    public static Map<String, SortedMap<String, String>> next(Situation situation, List<Action> actions) {
        Map<String, SortedMap<String, String>> next = new TreeMap<>();
        for (PodView pod : situation.cluster().kubernetes().pods().values()) {
            SortedMap<String, String> lacking = UnwritablePods.lacking(pod.name(), situation.cluster());
            if (lacking.isEmpty()
                    && UnwritablePods.refusal(pod.name(), situation.ledger()).isEmpty()) {
                continue;
            }
            SortedMap<String, String> notes = new TreeMap<>(lacking);
            for (Action action : actions) {
                // BookkeepingRule repeats the remembered notes, which must not replace newer ones.
                if (action instanceof KubernetesAction.MarkPod mark
                        && mark.uid().equals(pod.uid())
                        && NAMES.containsAll(mark.annotations().keySet())
                        && !mark.annotations().equals(lacking)) {
                    notes.putAll(mark.annotations());
                }
            }
            if (!notes.isEmpty()) {
                next.put(pod.uid(), notes);
            }
        }
        return next;
    }
}
