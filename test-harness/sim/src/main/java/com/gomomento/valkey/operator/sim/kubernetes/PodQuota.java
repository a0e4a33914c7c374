package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The ResourceQuotas for pods: one that a fault sets for a while, and one that leaves room for the clusters and one more server. */
final class PodQuota {
    private final ApiServer api;
    private final Timeline timeline;

    /** The largest size that each cluster has had in force, by name. Users raise the quota when they scale, and never lower it. */
    private final Map<String, Size> sizes = new TreeMap<>();

    private long limit = Long.MAX_VALUE;
    private boolean tight;

    /** The mover of a journal or of a standby never ends, so the manual asks for room for it. */
    private record Size(int shards, int replicas, boolean lastingMover) {
        Size max(Size other) {
            return new Size(
                    Math.max(shards, other.shards),
                    Math.max(replicas, other.replicas),
                    lastingMover || other.lastingMover);
        }
    }

    PodQuota(ApiServer api, Timeline timeline) {
        this.api = api;
        this.timeline = timeline;
    }

    void limit(long most) {
        limit = most;
    }

    void tighten() {
        tight = true;
        api.listen(change -> {
            if (change.object().content() instanceof Content.Cluster cluster) {
                DataSpec data = cluster.spec().data();
                Size size = new Size(
                        cluster.shards(),
                        cluster.spec().replicasPerShard(),
                        data.backup().filter(BackupSpec::continuous).isPresent()
                                || data.bootstrap()
                                        .filter(Bootstrap.Standby.class::isInstance)
                                        .isPresent());
                sizes.merge(change.object().key().name(), size, Size::max);
            }
        });
    }

    /** Returns the limit that refuses a new object of this kind, if one does. */
    OptionalLong exceededBy(Kind kind) {
        boolean counts = kind == Kind.POD || kind == Kind.MOVER;
        if (counts
                && movers() + api.list(Kind.POD).stream().filter(PodQuota::runs).count() >= limit) {
            return OptionalLong.of(limit);
        }
        if (!tight || !(counts || kind == Kind.READER)) {
            return OptionalLong.empty();
        }
        long room = 1
                + sizes.values().stream()
                        .mapToLong(size -> size.shards() * (1L + size.replicas()) + (size.lastingMover() ? 1 : 0))
                        .sum();
        return movers() + readers() + servers() >= room ? OptionalLong.of(room) : OptionalLong.empty();
    }

    /** Kubernetes stops counting a pod whose grace period is over, even if its kubelet is silent. */
    private long servers() {
        return api.list(Kind.POD).stream()
                .filter(pod -> runs(pod)
                        && pod.deadline().filter(timeline.now()::isAfter).isEmpty())
                .count();
    }

    private static boolean runs(Stored pod) {
        return !pod.pod().state().finished();
    }

    private long movers() {
        return api.list(Kind.MOVER).stream()
                .filter(pod -> pod.content() instanceof Content.MoverPod mover
                        && !mover.report().isFinal())
                .count();
    }

    private long readers() {
        return api.list(Kind.READER).stream()
                .filter(pod -> pod.content() instanceof ReaderPod reader
                        && reader.result().isEmpty())
                .count();
    }
}
