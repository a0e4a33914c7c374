package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.AdmissionRefusal;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.note.Memories;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Pods that the operator does not write to, because admission would change their spec. Their servers are looked after like all others. */
public final class UnwritablePods {

    /**
     * Annotations that such a pod should have and lacks, by the pod's UID. Rules see them as if they were written. The operator notes on a
     * pod how it changes the memory before it does so. Without this, a primary would never get the memory for the full sync to its own successor.
     */
    public static final Memory<String, SortedMap<String, String>> NOTES =
            Memory.preventingRest("notes-that-an-unwritable-pod-lacks");

    private UnwritablePods() {}

    /** Returns why a write to this pod was refused lately; empty if that was not for its spec. */
    public static Optional<String> refusal(NodeName pod, Ledger ledger) {
        return ledger.refusals().values().stream()
                .map(Ledger.Refusal::reason)
                .filter(reason -> AdmissionRefusal.isAbout(pod, reason))
                .findFirst();
    }

    /**
     * True if a member's pod is unwritable, and a new pod may be better. A pod that has itself replaced such a pod stays, unless it has
     * taken its role label and has other images than its predecessor. Otherwise a policy that changes a pod with each write, or only with
     * some writes, would cause a rolling update without end.
     */
    public static boolean needsSuccessor(Member member, Ledger ledger) {
        Optional<String> refusal = refusal(member.name(), ledger);
        if (refusal.isEmpty() || member.pod().isEmpty()) {
            return false;
        }
        PodView pod = member.pod().get();
        String earlier = pod.annotations().get(Markers.REPLACES_UNWRITABLE);
        return earlier == null
                || (pod.labels().containsKey(Markers.ROLE)
                        && !earlier.equals(
                                AdmissionRefusal.images(refusal.get()).hex()));
    }

    /** Returns those of the {@link #NOTES} that a pod still lacks. */
    public static SortedMap<String, String> lacking(NodeName name, ObservedCluster cluster) {
        SortedMap<String, String> notes = new TreeMap<>();
        PodView pod = cluster.kubernetes().pods().get(name);
        if (pod != null) {
            notes.putAll(cluster.memories().get(NOTES, pod.uid()).orElse(Collections.emptySortedMap()));
            notes.entrySet().removeAll(pod.annotations().entrySet());
        }
        return notes;
    }

    /** Returns the observation as it would be if the {@link #NOTES} were written. */
    static Observation withNotes(Observation seen, Memories memories) {
        if (memories.of(NOTES).isEmpty()) {
            return seen;
        }
        SortedMap<NodeName, PodView> pods = new TreeMap<>(seen.kubernetes().pods());
        pods.replaceAll((_, pod) -> memories.get(NOTES, pod.uid())
                .map(notes -> annotated(pod, notes))
                .orElse(pod));
        return new Observation(seen.kubernetes().withPods(pods), seen.reports(), seen.access());
    }

    private static PodView annotated(PodView pod, SortedMap<String, String> notes) {
        SortedMap<String, String> annotations = new TreeMap<>(pod.annotations());
        annotations.putAll(notes);
        return pod.with().annotations(annotations).build();
    }
}
