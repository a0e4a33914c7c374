package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.volume.Volume;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The fields of a {@link Volume} that a test or Kubernetes changes. */
final class EditedVolume {
    String name;
    Optional<String> owner;
    boolean bound;
    boolean terminating;
    long requestedBytes;
    long capacityBytes;
    Optional<String> stranger;
    final SortedMap<String, String> notes;

    private final Volume old;

    EditedVolume(Volume old) {
        this.old = old;
        name = old.name();
        owner = old.owner();
        bound = old.bound();
        terminating = old.terminating();
        requestedBytes = old.requestedBytes();
        capacityBytes = old.capacityBytes();
        stranger = old.stranger();
        notes = new TreeMap<>(old.annotations());
    }

    Volume volume() {
        return new Volume(
                name,
                old.uid(),
                old.version(),
                old.shard(),
                owner,
                bound,
                terminating,
                old.className(),
                requestedBytes,
                capacityBytes,
                notes,
                stranger);
    }
}
