package com.gomomento.valkey.operator.core.objects;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodAnnotations;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The labels and annotations of an object that the operator manages. The object lists the names that come from {@link Conventions#common}, so that
 * the operator can remove those again and no others.
 *
 * @param labels the listed labels; a value is empty if somebody has removed the label
 * @param annotations the same for annotations, {@link PodAnnotations#abridged}
 * @param lacking the {@link Metadata#defaults} whose names the object does not have
 */
public record Marks(
        SortedMap<String, Optional<String>> labels, SortedMap<String, Optional<String>> annotations, Metadata lacking) {

    /** The object lists nothing and lacks nothing. */
    public static final Marks NONE = new Marks(new TreeMap<>(), new TreeMap<>(), Metadata.NONE);

    private static final String LABELS = Markers.PREFIX + "common-labels";
    private static final String ANNOTATIONS = Markers.PREFIX + "common-annotations";

    /** The Secret for applications also lists the names from its own fields. */
    private static final int MOST_LISTED = 2 * Conventions.MOST;

    /** Copies the maps. */
    public Marks {
        labels = Check.sortedCopy(labels);
        annotations = Check.sortedCopy(annotations);
    }

    /** Reads them from all labels and annotations of an object. */
    public static Marks of(ObjectRef.Kind kind, Metadata all) {
        SortedMap<String, Optional<String>> annotations = listed(ANNOTATIONS, all.annotations(), all);
        annotations.replaceAll((name, value) -> value.map(text -> PodAnnotations.abridged(name, text)));
        return new Marks(
                listed(LABELS, all.labels(), all),
                annotations,
                Metadata.defaults(kind).without(all));
    }

    private static SortedMap<String, Optional<String>> listed(String list, Map<String, String> values, Metadata all) {
        SortedMap<String, Optional<String>> listed = new TreeMap<>();
        Stream.of(all.annotations().getOrDefault(list, "").split(",", MOST_LISTED + 1))
                .limit(MOST_LISTED)
                .filter(name -> !name.isEmpty() && !Conventions.isReserved(name))
                .forEach(name -> listed.put(name, Optional.ofNullable(values.get(name))));
        return listed;
    }

    /**
     * Returns the change after which the object has the common labels and annotations, and none that were common before.
     *
     * @param own what the object gets from a field of its own, such as {@code spec.podLabels}. Those names are left to that field.
     */
    public Change towards(Metadata common, Metadata own) {
        Metadata wanted = common.without(own);
        SortedMap<String, Optional<String>> annotated =
                difference(annotations, wanted.annotations(), own.annotations());
        list(LABELS, labels.keySet(), wanted.labels().keySet(), annotated);
        list(ANNOTATIONS, annotations.keySet(), wanted.annotations().keySet(), annotated);
        return new Change(difference(labels, wanted.labels(), own.labels()), annotated);
    }

    private static SortedMap<String, Optional<String>> difference(
            Map<String, Optional<String>> present, Map<String, String> wanted, Map<String, String> own) {
        SortedMap<String, Optional<String>> change = new TreeMap<>();
        present.keySet().stream()
                .filter(name -> !wanted.containsKey(name) && !own.containsKey(name))
                .forEach(name -> change.put(name, Optional.empty()));
        wanted.forEach((name, value) -> {
            if (!present.getOrDefault(name, Optional.empty())
                    .equals(Optional.of(PodAnnotations.abridged(name, value)))) {
                change.put(name, Optional.of(value));
            }
        });
        return change;
    }

    private static void list(
            String list, Set<String> present, Set<String> wanted, Map<String, Optional<String>> change) {
        if (!present.equals(wanted)) {
            change.put(list, Optional.of(String.join(",", wanted)).filter(names -> !names.isEmpty()));
        }
    }

    /** Labels and annotations to write. An empty value removes one, and all others stay. */
    public record Change(SortedMap<String, Optional<String>> labels, SortedMap<String, Optional<String>> annotations) {

        /** Copies the maps. */
        public Change {
            labels = Check.sortedCopy(labels);
            annotations = Check.sortedCopy(annotations);
        }

        /** Returns the change that sets these. */
        public static Change setting(Metadata metadata) {
            return new Change(present(metadata.labels()), present(metadata.annotations()));
        }

        private static SortedMap<String, Optional<String>> present(Map<String, String> values) {
            SortedMap<String, Optional<String>> present = new TreeMap<>();
            values.forEach((name, value) -> present.put(name, Optional.of(value)));
            return present;
        }

        /** True if there is nothing to write. */
        public boolean isEmpty() {
            return labels.isEmpty() && annotations.isEmpty();
        }
    }
}
