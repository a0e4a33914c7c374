package com.gomomento.valkey.operator.core.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.Markers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Common labels and annotations come and go, and nobody else's are touched. */
class MarksTest {

    private static final List<String> NAMES = List.of("a", "b", "example.com/c", "d");
    private static final Metadata FOREIGN =
            Metadata.of(Map.of("theirs", "1", Markers.INSTANCE, "orders"), Map.of("theirs", "2"));

    @Test
    void anyHistoryOfSpecsLeavesJustTheLastOneBesideWhatOthersHaveSet() {
        Random random = new Random(42);
        Metadata object = FOREIGN;
        for (int round = 0; round < 500; round++) {
            Metadata common = Metadata.of(some(random, 1), some(random, random.nextBoolean() ? 1 : 300));
            object = after(object, change(object, common, Metadata.NONE));

            assertThat(object.without(FOREIGN).labels()).isEqualTo(common.labels());
            assertThat(withoutOurs(object.without(FOREIGN).annotations())).isEqualTo(common.annotations());
            assertThat(FOREIGN.without(object).isEmpty()).isTrue();
            assertThat(change(object, common, Metadata.NONE).isEmpty()).isTrue();
        }
        assertThat(after(object, change(object, Metadata.NONE, Metadata.NONE))).isEqualTo(FOREIGN);
    }

    @Test
    void aNameThatMovesToAFieldOfTheObjectIsLeftToThatField() {
        Metadata team = Metadata.of(Map.of("team", "shop"), Map.of());
        Metadata object = after(FOREIGN, change(FOREIGN, team, Metadata.NONE));

        assertThat(change(object, Metadata.NONE, team).labels()).isEmpty();
        assertThat(change(object, Metadata.of(Map.of("team", "other"), Map.of()), team)
                        .labels())
                .isEmpty();
    }

    @Test
    void anEditedListRemovesNoLabelOfTheOperator() {
        Metadata object = Metadata.of(
                FOREIGN.labels(), Map.of(Markers.PREFIX + "common-labels", Markers.INSTANCE + ",," + Markers.SHARD));

        assertThat(change(object, Metadata.NONE, Metadata.NONE).labels()).isEmpty();
    }

    @Test
    void aPodThatSomebodyHasPutIntoTheMeshLacksNothing() {
        Metadata ambient = Metadata.of(Map.of("istio.io/dataplane-mode", "ambient"), Map.of());

        assertThat(Marks.of(ObjectRef.Kind.POD, ambient).lacking().isEmpty()).isTrue();
        assertThat(Marks.of(ObjectRef.Kind.POD, FOREIGN).lacking().labels())
                .containsEntry("istio.io/dataplane-mode", "none");
    }

    @Test
    void unusableValuesAreNamedAndLeftOut() {
        Conventions written = new Conventions(Metadata.of(
                Map.of("team", "shop", "x", "a b", Markers.MANAGED_BY, "Helm", "a..b/c", ""),
                Map.of("a,\nb", "", "long", "x".repeat(4097))));

        assertThat(written.faults())
                .hasSize(5)
                .anyMatch(fault -> fault.startsWith("spec.commonAnnotations has 'a,?b', allowed is"));
        assertThat(written.usable()).isEqualTo(new Conventions(Metadata.of(Map.of("team", "shop"), Map.of())));
        assertThat(new Conventions(Metadata.of(Map.of("a.example.com/B_c", ""), Map.of())).faults())
                .isEmpty();
    }

    private static Marks.Change change(Metadata object, Metadata common, Metadata own) {
        return Marks.of(ObjectRef.Kind.SECRET, object).towards(common, own);
    }

    private static Map<String, String> some(Random random, int length) {
        Map<String, String> values = new TreeMap<>();
        for (String name : NAMES) {
            if (random.nextBoolean()) {
                values.put(name, "x".repeat(length * random.nextInt(3)));
            }
        }
        return values;
    }

    private static Metadata after(Metadata object, Marks.Change change) {
        return Metadata.of(after(object.labels(), change.labels()), after(object.annotations(), change.annotations()));
    }

    private static Map<String, String> after(Map<String, String> before, Map<String, Optional<String>> change) {
        Map<String, String> values = new TreeMap<>(before);
        change.forEach(
                (name, value) -> value.ifPresentOrElse(text -> values.put(name, text), () -> values.remove(name)));
        return values;
    }

    private static Map<String, String> withoutOurs(Map<String, String> annotations) {
        Map<String, String> others = new TreeMap<>(annotations);
        others.keySet().removeIf(Conventions::isReserved);
        return others;
    }
}
