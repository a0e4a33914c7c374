package com.gomomento.valkey.operator.kubernetes.cache;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Remembers for which clusters the mirror of one kind lacks objects, so that these are never taken for gone. It doesn't remember
 * the objects, because their number has no limit. A gap ends when {@code Relisting} has listed the namespace without leaving out
 * any object of the cluster. All times are in {@link System#nanoTime}.
 */
public final class Gaps {

    private record Mark(long at, String sentence) {}

    /** Objects were left out whose cluster was not known. It may become known later. */
    private record UnknownClusters(Mark first, long last, Optional<Long> listedAt) {}

    private final Map<String, Map<String, Mark>> clusters = new HashMap<>();
    private final Map<String, UnknownClusters> unknown = new HashMap<>();

    public synchronized void ofCluster(String namespace, String uid, String sentence) {
        clusters.computeIfAbsent(namespace, _ -> new HashMap<>()).put(uid, new Mark(System.nanoTime(), sentence));
    }

    /** {@code at} is a time before the cluster was found to be unknown. */
    synchronized void ofUnknownCluster(String namespace, long at, String sentence) {
        unknown.merge(
                namespace,
                new UnknownClusters(new Mark(at, sentence), at, Optional.empty()),
                (earlier, _) -> new UnknownClusters(earlier.first(), at, earlier.listedAt()));
    }

    /** Returns why objects of a cluster may be missing. */
    synchronized Optional<String> of(String namespace, String uid, long knownSince) {
        if (clusters.isEmpty() && unknown.isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(clusters.getOrDefault(namespace, Map.of()).get(uid))
                .or(() -> Optional.ofNullable(unknown.get(namespace))
                        .filter(gap -> gap.first().at() - knownSince <= 0
                                && gap.listedAt()
                                        .filter(at -> at - knownSince > 0)
                                        .isEmpty())
                        .map(UnknownClusters::first))
                .map(Mark::sentence);
    }

    public synchronized Set<String> namespaces() {
        Set<String> all = new TreeSet<>(clusters.keySet());
        all.addAll(unknown.keySet());
        return all;
    }

    /** Ends the gaps that are older than a complete list of the namespace. {@code asked} is when that list was requested. */
    public synchronized void listed(String namespace, long asked) {
        clusters.computeIfPresent(namespace, (_, marks) -> {
            marks.values().removeIf(mark -> mark.at() - asked < 0);
            return marks.isEmpty() ? null : marks;
        });
        unknown.computeIfPresent(
                namespace,
                (_, gap) -> gap.last() - asked < 0
                        ? null
                        : new UnknownClusters(gap.first(), gap.last(), Optional.of(asked)));
    }
}
