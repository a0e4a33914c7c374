package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Toleration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Builds a {@link PodView}. Each method sets the component of its name. Not shared between threads. */
public final class PodViewBuilder {

    private final NodeName name;
    private final String uid;
    private final String version;
    private final ShardId shard;
    private final PodView.Phase phase;
    private boolean ready;
    private Optional<Instant> unreadySince = Optional.empty();
    private Optional<Instant> deadline = Optional.empty();
    private Optional<String> machine = Optional.empty();
    private Optional<String> ip = Optional.empty();
    private final Instant createdAt;
    private Optional<Fingerprint> template = Optional.empty();
    private String image = "";
    private Optional<PodView.Trouble> trouble = Optional.empty();
    private Optional<PodView.Exit> exit = Optional.empty();
    private SortedMap<String, String> labels = Collections.emptySortedMap();
    private SortedMap<String, String> annotations = Collections.emptySortedMap();
    private Optional<PodView.Sizing> sizing = Optional.empty();
    private List<Toleration> tolerations = List.of();
    private PodDetails details = PodDetails.NONE;

    PodViewBuilder(NodeName name, String uid, String version, ShardId shard, PodView.Phase phase, Instant createdAt) {
        this.name = name;
        this.uid = uid;
        this.version = version;
        this.shard = shard;
        this.phase = phase;
        this.createdAt = createdAt;
    }

    public PodViewBuilder ready(boolean value) {
        ready = value;
        return this;
    }

    public PodViewBuilder unreadySince(Optional<Instant> value) {
        unreadySince = value;
        return this;
    }

    public PodViewBuilder deadline(Optional<Instant> value) {
        deadline = value;
        return this;
    }

    public PodViewBuilder machine(Optional<String> value) {
        machine = value;
        return this;
    }

    public PodViewBuilder ip(Optional<String> value) {
        ip = value;
        return this;
    }

    public PodViewBuilder template(Optional<Fingerprint> value) {
        template = value;
        return this;
    }

    public PodViewBuilder image(String value) {
        image = value;
        return this;
    }

    public PodViewBuilder trouble(Optional<PodView.Trouble> value) {
        trouble = value;
        return this;
    }

    public PodViewBuilder exit(Optional<PodView.Exit> value) {
        exit = value;
        return this;
    }

    public PodViewBuilder labels(SortedMap<String, String> value) {
        labels = value;
        return this;
    }

    public PodViewBuilder annotations(SortedMap<String, String> value) {
        annotations = value;
        return this;
    }

    public PodViewBuilder sizing(Optional<PodView.Sizing> value) {
        sizing = value;
        return this;
    }

    public PodViewBuilder tolerations(List<Toleration> value) {
        tolerations = value;
        return this;
    }

    public PodViewBuilder details(PodDetails value) {
        details = value;
        return this;
    }

    public PodView build() {
        return new PodView(
                name,
                uid,
                version,
                shard,
                phase,
                ready,
                unreadySince,
                deadline,
                machine,
                ip,
                createdAt,
                template,
                image,
                trouble,
                exit,
                labels,
                annotations,
                sizing,
                tolerations,
                details);
    }
}
