package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/**
 * What all parts of one step work with.
 *
 * @param key which cluster
 * @param targets every member that can be reached, by name
 */
public record Context(
        ClusterKey key, SortedMap<NodeName, Target> targets, ValkeyPort valkey, Journal journal, InstantSource clock) {
    public Instant now() {
        return clock.instant();
    }

    public Target target(NodeName name) {
        return Objects.requireNonNull(targets.get(name));
    }

    /** Returns those of these members that can be reached. */
    public List<Target> targets(Collection<NodeName> names) {
        return names.stream()
                .filter(name -> targets.containsKey(name))
                .map(this::target)
                .toList();
    }

    /** Writes a line to the journal. {@code fields} are pairs of name and value. */
    public void tell(Journal.Level level, String target, String message, Object... fields) {
        journal.record(ActionJournal.of(level, key, target, message, fields));
    }
}
