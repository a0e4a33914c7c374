package com.gomomento.valkey.operator.core.objects;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.plan.Markers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a later ValkeyCluster of the same name has to know of this one. Backup tools restore objects without their status and with new
 * UIDs, so it is an annotation. It is on the ValkeyCluster, which such a tool restores, and on the ConfigMap, which outlives a
 * ValkeyCluster that is deleted without its objects.
 *
 * @param served true once clients can have written to the cluster
 * @param shards the size that autoscaling has chosen
 * @param bootstrap fingerprint of the source in {@code spec.bootstrap}; empty text without that field
 * @param earlier the UIDs of the clusters that it has continued, the latest first. Their backups have its data.
 * @param ancestry where its data comes from, also by way of volumes and restores
 */
public record ClusterNote(
        String name,
        String uid,
        boolean served,
        Optional<Integer> shards,
        String bootstrap,
        List<String> earlier,
        Ancestry ancestry) {

    /** The name of the annotation. */
    public static final String ANNOTATION = Markers.PREFIX + "cluster";

    private static final int MOST_EARLIER = 4;
    private static final int LONGEST = 16_384;
    private static final Pattern SPACE = Pattern.compile("\\s+");

    /** Keeps the latest of the earlier clusters. */
    public ClusterNote {
        earlier = earlier.stream().distinct().limit(MOST_EARLIER).toList();
    }

    /** Creates a note without an ancestry. */
    public ClusterNote(
            String name, String uid, boolean served, Optional<Integer> shards, String bootstrap, List<String> earlier) {
        this(name, uid, served, shards, bootstrap, earlier, Ancestry.NONE);
    }

    /** Returns a copy with another ancestry, as far as the annotation can hold it. */
    public ClusterNote with(Ancestry other) {
        return new ClusterNote(name, uid, served, shards, bootstrap, earlier, Ancestry.parse(other.text()));
    }

    /** Returns the note of a cluster as it is now, without its ancestry. */
    public static ClusterNote of(ClusterDeclaration cluster, ObjectView view, boolean served) {
        return new ClusterNote(
                cluster.key().name(),
                cluster.uid(),
                served,
                view.autoscaling().map(_ -> cluster.shards()),
                source(cluster),
                view.earlier(cluster));
    }

    /** Reads the annotation; empty if it has another form. Later releases may add words. */
    public static Optional<ClusterNote> parse(String text) {
        Map<String, String> words = new HashMap<>();
        Stream.of(SPACE.split(
                        text.substring(0, Math.min(text.length(), LONGEST)).strip()))
                .map(word -> word.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> words.put(pair[0], pair[1]));
        if (!words.keySet().containsAll(List.of("name", "uid", "served"))) {
            return Optional.empty();
        }
        return Optional.of(new ClusterNote(
                words.getOrDefault("name", ""),
                words.getOrDefault("uid", ""),
                "true".equals(words.get("served")),
                Optional.ofNullable(words.get("shards"))
                        .filter(count -> Check.isDigits(count, 5))
                        .map(Integer::valueOf),
                words.getOrDefault("bootstrap", ""),
                Stream.of(words.getOrDefault("earlier", "").split(","))
                        .filter(id -> !id.isEmpty())
                        .toList(),
                Ancestry.parse(words.getOrDefault("ancestry", ""))));
    }

    /** Returns the value of the annotation. */
    public String text() {
        return Stream.of(
                        "name=" + name,
                        "uid=" + uid,
                        "served=" + served,
                        "shards=" + shards.map(String::valueOf).orElse(""),
                        "bootstrap=" + bootstrap,
                        "earlier=" + String.join(",", earlier),
                        "ancestry=" + ancestry.text())
                .filter(word -> !word.endsWith("="))
                .collect(Collectors.joining(" "));
    }

    /** True if {@code cluster} is to have the data of the noted one. With another {@code spec.bootstrap}, its user wants other data. */
    public boolean isContinuedBy(ClusterDeclaration cluster) {
        return served && (source(cluster).isEmpty() || source(cluster).equals(bootstrap));
    }

    private static String source(ClusterDeclaration cluster) {
        return cluster.bootstrap()
                .map(asked -> switch (asked) {
                    case Bootstrap.FromBackup backup -> backup.name();
                    case Bootstrap.FromStore stored -> stored.store().location(stored.name());
                    // A standby that is made again must not start from the volumes of one that was promoted.
                    case Bootstrap.Standby(Bootstrap.FromStore stored, boolean promoted) ->
                        stored.store().location(stored.name()) + (promoted ? "" : " follows");
                    case Bootstrap.FromFiles files -> files.store().location(String.join(",", files.files()));
                    case Bootstrap.Import running -> "@" + running.source().address();
                })
                .map(source -> Fingerprint.of(source).hex())
                .orElse("");
    }
}
