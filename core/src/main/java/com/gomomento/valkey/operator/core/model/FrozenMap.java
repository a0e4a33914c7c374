package com.gomomento.valkey.operator.core.model;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A map in the natural order of its keys that nobody can change. Values hand their maps on to other values many times in each
 * step. A map of this class needs no copy for that, which an unmodifiable view of a {@link TreeMap} can't promise.
 */
// The API promises a SortedMap, and that interface asks for null where a key or a comparator is absent.
@SuppressWarnings({"JdkObsolete", "NullAway"})
final class FrozenMap<K extends Comparable<? super K>, V> extends AbstractMap<K, V> implements SortedMap<K, V> {

    /** Up to this size, looking for an equal key is faster than a binary search, because most keys differ at once. */
    private static final int FEW = 16;

    private static final SortedMap<?, ?> EMPTY = new FrozenMap<String, String>(new TreeMap<>());

    private final Object[] keys;
    private final Object[] values;

    private FrozenMap(SortedMap<K, V> sorted) {
        keys = new Object[sorted.size()];
        values = new Object[keys.length];
        int index = 0;
        for (Entry<K, V> entry : sorted.entrySet()) {
            keys[index] = entry.getKey();
            values[index] = entry.getValue();
            index++;
        }
    }

    @SuppressWarnings("unchecked") // Nothing is ever put into these maps, so their types may be widened.
    static <K extends Comparable<? super K>, V> SortedMap<K, V> copyOf(Map<? extends K, ? extends V> map) {
        if (map instanceof FrozenMap) {
            return (SortedMap<K, V>) map;
        }
        if (map.isEmpty()) {
            return (SortedMap<K, V>) EMPTY;
        }
        boolean inOrder = map instanceof SortedMap<?, ?> sorted && sorted.comparator() == null;
        return new FrozenMap<>(inOrder ? (SortedMap<K, V>) map : new TreeMap<K, V>(map));
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public boolean containsKey(Object key) {
        return indexOf(key) >= 0;
    }

    @Override
    public V get(Object key) {
        return getOrDefault(key, null);
    }

    @Override
    public V getOrDefault(Object key, V absent) {
        int index = indexOf(key);
        return index < 0 ? absent : value(index);
    }

    private int indexOf(Object key) {
        if (keys.length <= FEW && key instanceof String text) {
            for (int index = 0; index < keys.length; index++) {
                if (text.equals(keys[index])) {
                    return index;
                }
            }
            return -1;
        }
        return Arrays.binarySearch(keys, Objects.requireNonNull(key));
    }

    @SuppressWarnings("unchecked") // Only the constructor fills the array.
    private K key(int index) {
        return (K) keys[index];
    }

    @SuppressWarnings("unchecked") // Only the constructor fills the array.
    private V value(int index) {
        return (V) values[index];
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        for (int index = 0; index < keys.length; index++) {
            action.accept(key(index), value(index));
        }
    }

    @Override
    public Set<K> keySet() {
        return new Ordered<>() {
            @Override
            K at(int index) {
                return key(index);
            }

            @Override
            public boolean contains(Object key) {
                return containsKey(key);
            }
        };
    }

    @Override
    @SuppressWarnings("unchecked") // Only the constructor fills the array.
    public Collection<V> values() {
        return Collections.unmodifiableCollection((List<V>) Arrays.asList(values));
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new Ordered<>() {
            @Override
            Entry<K, V> at(int index) {
                return new SimpleImmutableEntry<>(key(index), value(index));
            }
        };
    }

    @Override
    public Comparator<? super K> comparator() {
        return null;
    }

    @Override
    public K firstKey() {
        return keySet().iterator().next();
    }

    @Override
    public K lastKey() {
        return isEmpty() ? firstKey() : key(keys.length - 1);
    }

    @Override
    public SortedMap<K, V> subMap(K from, K to) {
        return copyOf(new TreeMap<>(this).subMap(from, to));
    }

    @Override
    public SortedMap<K, V> headMap(K to) {
        return copyOf(new TreeMap<>(this).headMap(to));
    }

    @Override
    public SortedMap<K, V> tailMap(K from) {
        return copyOf(new TreeMap<>(this).tailMap(from));
    }

    @Override
    public SortedMap<K, V> reversed() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(this).reversed());
    }

    /** A view with one element for each key. */
    private abstract class Ordered<E> extends AbstractSet<E> {

        abstract E at(int index);

        @Override
        public int size() {
            return keys.length;
        }

        @Override
        public Spliterator<E> spliterator() {
            return Spliterators.spliterator(this, Spliterator.ORDERED | Spliterator.DISTINCT);
        }

        @Override
        public Iterator<E> iterator() {
            return new Iterator<>() {
                private int next;

                @Override
                public boolean hasNext() {
                    return next < keys.length;
                }

                @Override
                public E next() {
                    if (!hasNext()) {
                        throw new NoSuchElementException();
                    }
                    return at(next++);
                }
            };
        }
    }
}
