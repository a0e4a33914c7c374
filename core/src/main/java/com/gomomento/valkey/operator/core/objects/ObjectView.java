package com.gomomento.valkey.operator.core.objects;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaling;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cluster's objects, whatever their kind.
 *
 * @param createdAt of the ValkeyCluster
 * @param autoscaling {@code spec.autoscaling}
 * @param config its own ConfigMap with {@code valkey.conf}
 * @param marked its own objects. Those with {@link Marks#NONE} may be left out while it has no common labels or annotations,
 *     except for a PodDisruptionBudget that the spec does not ask for.
 * @param blank true while the cluster has neither that ConfigMap nor a {@link ClusterNote} of its own. Then {@code leftovers} must be
 *     complete and read from the API server, not from a cache, and the rest of the cluster's view must be no older.
 */
public record ObjectView(
        Instant createdAt,
        Optional<Autoscaling> autoscaling,
        Optional<Config> config,
        List<Marked> marked,
        boolean blank,
        List<Leftover> leftovers) {

    /** Copies the lists. */
    public ObjectView {
        marked = List.copyOf(marked);
        leftovers = List.copyOf(leftovers);
    }

    /** An object of the cluster. */
    public record Marked(ObjectRef object, Marks marks) {}

    /** The ConfigMap, and the note on it. */
    public record Config(ObjectRef object, Optional<ClusterNote> note) {}

    /** Returns the note on the ValkeyCluster, unless it was copied from a cluster with another name. */
    public static Optional<ClusterNote> noteOn(ClusterDeclaration cluster) {
        return ClusterNote.parse(cluster.requests().getOrDefault(ClusterNote.ANNOTATION, ""))
                .filter(note -> note.name().equals(cluster.key().name()));
    }

    /** Returns the note of the cluster that had this name before, until the cluster's own has replaced it. */
    public Optional<ClusterNote> predecessor(ClusterDeclaration cluster) {
        return notes(cluster).filter(note -> !note.uid().equals(cluster.uid())).findFirst();
    }

    /** Returns the UIDs of the clusters that this one continues, the latest first. */
    public List<String> earlier(ClusterDeclaration cluster) {
        return notes(cluster)
                .filter(note -> note.uid().equals(cluster.uid()))
                .findFirst()
                .map(ClusterNote::earlier)
                .or(() -> predecessor(cluster)
                        .filter(note -> note.isContinuedBy(cluster))
                        .map(note -> Stream.concat(Stream.of(note.uid()), note.earlier().stream())
                                .toList()))
                .orElse(List.of());
    }

    /** Returns what the notes say of where the cluster's data comes from. */
    public Ancestry ancestry(ClusterDeclaration cluster) {
        Ancestry noted = notes(cluster)
                .filter(note -> note.uid().equals(cluster.uid()))
                .findFirst()
                .or(() -> predecessor(cluster).filter(note -> note.isContinuedBy(cluster)))
                .map(ClusterNote::ancestry)
                .orElse(Ancestry.NONE);
        return Ancestry.of(cluster.key().name(), earlier(cluster)).plus(noted);
    }

    /** The ConfigMap's note comes first. That of the ValkeyCluster may be an old one that somebody keeps in Git. */
    private Stream<ClusterNote> notes(ClusterDeclaration cluster) {
        Stream<Optional<ClusterNote>> left = leftovers.stream()
                .map(leftover -> leftover.content() instanceof Leftover.ServerConfig(Optional<ClusterNote> note)
                        ? note
                        : Optional.empty());
        // Most callers stop at the first note, so the annotation is parsed only when it is reached.
        Stream<Optional<ClusterNote>> annotated = Stream.of(cluster).map(ObjectView::noteOn);
        return Stream.concat(Stream.concat(left, Stream.of(config.flatMap(Config::note))), annotated)
                .flatMap(Optional::stream)
                .filter(note -> note.name().equals(cluster.key().name()));
    }
}
