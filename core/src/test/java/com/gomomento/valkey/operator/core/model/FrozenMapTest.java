package com.gomomento.valkey.operator.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values of the API show their maps as {@link SortedMap}, so these must answer as a {@link TreeMap} does. */
class FrozenMapTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16, 17, 100})
    void itAnswersAsATreeMapDoes(int size) {
        SortedMap<String, Integer> tree = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            tree.put("key " + 2 * i, i);
        }
        SortedMap<String, Integer> frozen = Check.sortedCopy(new HashMap<>(tree));

        assertThat(frozen).isEqualTo(tree).hasSameHashCodeAs(tree).hasToString(tree.toString());
        assertThat(tree).isEqualTo(frozen).isEqualTo(new TreeMap<>(frozen));
        assertThat(frozen.keySet()).containsExactlyElementsOf(tree.keySet());
        assertThat(frozen.values()).containsExactlyElementsOf(tree.values());
        assertThat(frozen.reversed()).containsExactlyEntriesOf(tree.reversed());
        assertThat(frozen.firstEntry()).isEqualTo(tree.firstEntry());
        assertThat(frozen.lastEntry()).isEqualTo(tree.lastEntry());
        assertThat(frozen.headMap("key 3")).isEqualTo(tree.headMap("key 3"));
        assertThat(frozen.tailMap("key 3")).isEqualTo(tree.tailMap("key 3"));
        assertThat(frozen.subMap("key 1", "key 3")).isEqualTo(tree.subMap("key 1", "key 3"));
        List<Map.Entry<String, Integer>> visited = new ArrayList<>();
        frozen.forEach((key, value) -> visited.add(Map.entry(key, value)));
        assertThat(visited).containsExactlyElementsOf(tree.entrySet());
        for (int i = 0; i <= 2 * size; i++) {
            String key = "key " + i;
            assertThat(frozen.get(key)).isEqualTo(tree.get(key));
            assertThat(frozen.keySet().contains(key)).isEqualTo(tree.containsKey(key));
        }
    }

    @Test
    void itHasTheNaturalOrderWhateverItsSourceHas() {
        SortedMap<Integer, String> backwards = new TreeMap<>(Comparator.reverseOrder());
        backwards.putAll(Map.of(1, "a", 2, "b", 3, "c"));
        SortedMap<Integer, String> frozen = Check.sortedCopy(backwards);

        assertThat(List.of(frozen.firstKey(), frozen.lastKey())).containsExactly(1, 3);
        assertThat(frozen.get(3)).isEqualTo("c");
        assertThatThrownBy(() -> frozen.headMap(1).lastKey()).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    @SuppressWarnings("JdkObsolete") // the records of core have SortedMaps
    void nobodyCanChangeItSoItNeedsNoCopy() {
        SortedMap<String, String> source = new TreeMap<>(Map.of("a", "1"));
        SortedMap<String, String> frozen = Check.sortedCopy(source);
        source.put("a", "2");

        for (Runnable change : List.<Runnable>of(
                () -> frozen.put("b", "2"),
                () -> frozen.remove("a"),
                frozen::clear,
                frozen::pollFirstEntry,
                () -> frozen.replaceAll((_, _) -> "2"),
                () -> frozen.keySet().clear(),
                () -> frozen.values().clear())) {
            assertThatThrownBy(change::run).isInstanceOf(UnsupportedOperationException.class);
        }
        assertThat(frozen).isEqualTo(Map.of("a", "1"));
        assertThat(Check.<String, String>sortedCopy(frozen)).isSameAs(frozen);
    }
}
