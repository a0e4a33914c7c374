package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.RolloutOrder;
import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a ValkeyCluster says beside its spec: its name, and the annotations by which users ask for something. They count also while the spec is Invalid. */
public final class ClusterMetadata {

    private static final int SHOWN = 64;

    private final ClusterDeclaration cluster;

    ClusterMetadata(ClusterDeclaration cluster) {
        this.cluster = cluster;
    }

    ClusterDeclaration declaration() {
        return cluster;
    }

    public ClusterKey key() {
        return cluster.key();
    }

    public String uid() {
        return cluster.uid();
    }

    public long generation() {
        return cluster.generation();
    }

    /** True if it has a {@code deletionTimestamp}. */
    public boolean deleting() {
        return cluster.deleting();
    }

    /** True if it has {@code status.formedAt}. */
    public boolean isMarkedAsFormed() {
        return cluster.formedAt().isPresent();
    }

    /** Returns an annotation that has the operator's prefix. */
    public Optional<String> annotation(String name) {
        return Optional.ofNullable(cluster.requests().get(name));
    }

    /** Returns a sentence for each of the operator's labels and annotations whose value can't be read. */
    public List<String> faults() {
        return Stream.concat(RolloutOrder.fault(cluster).stream(), restartFault().stream())
                .toList();
    }

    private Optional<String> restartFault() {
        if (cluster.restartAt().isPresent()) {
            return Optional.empty();
        }
        return annotation(ClusterDeclaration.RESTART)
                .map(value -> "annotation " + ClusterDeclaration.RESTART + " is '"
                        + value.substring(0, Math.min(SHOWN, value.length()))
                        + "', allowed is a time such as 2026-12-01T03:00:00Z");
    }

    /** Returns what a stored spec means for this cluster. */
    public ClusterSpec resolve(StoredSpec stored) {
        return stored.resolve(cluster);
    }

    /** Returns the note for a later cluster of this name that the ValkeyCluster has. */
    public Optional<ClusterNote> note() {
        return ObjectView.noteOn(cluster);
    }

    /** Returns the note that the ValkeyCluster should have, without the ancestry of its data. */
    public ClusterNote wantedNote(ObjectView view, boolean served) {
        return ClusterNote.of(cluster, view, served);
    }

    /** Returns the UIDs of the earlier clusters of this name. */
    public List<String> earlierClusters(ObjectView view) {
        return view.earlier(cluster);
    }
}
