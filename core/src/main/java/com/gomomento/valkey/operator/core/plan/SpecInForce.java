package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.server.InputFaults;
import com.gomomento.valkey.operator.core.plan.server.SpecFromPods;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one spec with which a step plans and acts. It is the written spec if that is valid, and otherwise the last valid one, which
 * {@code status.specInForce} stores. So repairs go on, and nothing of an invalid spec takes effect but an {@code onShardLoss} that keeps data
 * (invariant S16).
 *
 * <p>Some faults show only when the rules have run, such as a directive that the servers refuse. So a new spec gives up neither volumes
 * nor backups until it has been stored, which happens after a plan without such a fault.
 *
 * <p>{@link Planner} makes this choice by itself. A program that runs the plan, or {@link BackupPlanner}, does so with {@link #declaration}.
 */
public final class SpecInForce {

    /** The longest spec that is stored, in characters. The ValkeyCluster then has the spec twice, and Kubernetes limits its size. */
    private static final int LONGEST = 128 << 10;

    private final ClusterDeclaration declaration;
    private final Optional<ClusterSpec> spec;
    private final Source source;
    private final Optional<String> fault;

    private SpecInForce(
            ClusterDeclaration declaration, Optional<ClusterSpec> spec, Source source, Optional<String> fault) {
        this.declaration = declaration;
        this.spec = spec;
        this.source = source;
        this.fault = fault;
    }

    /** Where the spec in force comes from. */
    enum Source {
        /** It is the written spec. */
        WRITTEN,
        /** It is an earlier one, from the status or from the operator's memory. */
        EARLIER,
        /** Its users are unknown, so the ACL file stays as it is. The rest is an earlier spec, or derived from the pods. */
        PODS
    }

    /** Returns the fields of the ValkeyCluster that are in force. */
    public ClusterDeclaration declaration() {
        return declaration;
    }

    /** Returns what the declaration resolves to; empty if no valid spec is known, and no running pod tells one. */
    Optional<ClusterSpec> spec() {
        return spec;
    }

    Source source() {
        return source;
    }

    /** Returns why the written spec is not in force, unless a rule reports that. */
    Optional<String> fault() {
        return fault;
    }

    /** Chooses the spec. The arguments are those of {@link Planner#plan}. */
    public static SpecInForce of(
            ClusterDeclaration written,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger) {
        Optional<StoredSpec> stored = stored(published);
        Optional<ClusterSpec> earlier = earlier(written, stored, ledger);
        Optional<String> fault = InputFaults.all(
                written, resolution, observation, earlier, ledger.doubt().isPresent());
        if (resolution instanceof Resolution.Resolved(ClusterSpec spec)
                && fault.isEmpty()
                && !hasRefusedUsers(written, spec, earlier, observation)) {
            return new SpecInForce(
                    stored.map(old -> keepingSafeguards(written, old.declaration()))
                            .orElse(written),
                    Optional.of(spec),
                    Source.WRITTEN,
                    fault);
        }
        ClusterDeclaration declaration = stored.map(old -> heedingShardLoss(old.inPlaceOf(written), written))
                .orElseGet(() -> asPodsShow(written, observation));
        if (earlier.isEmpty()) {
            return new SpecInForce(declaration, SpecFromPods.of(declaration, observation), Source.PODS, fault);
        }
        // Without a port for users, the planner would make the ACL file from a spec that has none.
        boolean knowsUsers = earlier.equals(ledger.lastGood())
                || observation.access().users().isPresent();
        return new SpecInForce(declaration, earlier, knowsUsers ? Source.EARLIER : Source.PODS, fault);
    }

    /** The servers of a new image or with a new module may know a command that the running ones refuse. So that change goes on. */
    private static boolean hasRefusedUsers(
            ClusterDeclaration written, ClusterSpec spec, Optional<ClusterSpec> earlier, Observation observation) {
        return InputFaults.areUsersRefused(observation)
                && written.formedAt().isPresent()
                && earlier.isPresent()
                && observation.kubernetes().pods().values().stream()
                        .allMatch(pod -> pod.image().equals(spec.server().image())
                                && ServerConfig.modules(pod)
                                        .equals(ModuleLine.in(spec.server().directives())));
    }

    /** True if the written spec has an edit that is known to be invalid before users and certificates are judged. */
    public static boolean hasFaultyEdit(
            ClusterDeclaration written,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger) {
        Optional<StoredSpec> stored = stored(published);
        return stored.isPresent()
                && !(resolution instanceof Resolution.Resolved(ClusterSpec spec)
                        && stored.get().withPrevious(Optional.empty()).equals(StoredSpec.of(written, spec)))
                && InputFaults.ofSpec(
                                written,
                                resolution,
                                observation,
                                earlier(written, stored, ledger),
                                ledger.doubt().isPresent())
                        .isPresent();
    }

    /** Returns the spec that a status stores. */
    public static Optional<StoredSpec> stored(Optional<ClusterStatus> published) {
        return published.flatMap(status -> status.specInForce());
    }

    /** Returns the written spec and the stored one. Until a step has chosen, either may be in force. */
    public static Stream<ClusterDeclaration> eitherOf(ClusterDeclaration written, Optional<ClusterStatus> published) {
        return Stream.concat(Stream.of(written), stored(published).map(StoredSpec::declaration).stream());
    }

    /** Returns the last valid spec. Only the operator's memory has its users, and knows of a spec whose status could not be written. */
    public static Optional<ClusterSpec> earlier(
            ClusterDeclaration written, Optional<StoredSpec> stored, Ledger ledger) {
        return ledger.lastGood()
                .filter(known -> stored.map(
                                old -> known.generation() > old.declaration().generation()
                                        || isSame(known, old.resolve(written)))
                        .orElse(true))
                .or(() -> stored.map(old -> old.resolve(written)));
    }

    private static boolean isSame(ClusterSpec known, ClusterSpec stored) {
        return known.generation() == stored.generation()
                && known.shards() == stored.shards()
                && known.server().equals(stored.server())
                && known.endpoint().equals(stored.endpoint());
    }

    /**
     * Returns what the next status stores.
     *
     * @param accepted false if a rule has found a fault, or if no server has tried the new directives yet
     * @param previous what the last pods were made from, if none has run with this spec
     */
    Optional<StoredSpec> toStore(
            ClusterDeclaration written,
            Optional<ClusterStatus> published,
            boolean accepted,
            Optional<StoredSpec.Previous> previous) {
        Optional<StoredSpec> stored = stored(published);
        if (source != Source.WRITTEN || !accepted) {
            return stored;
        }
        Optional<StoredSpec> next =
                spec.map(valid -> StoredSpec.of(written, valid).withPrevious(previous));
        return next.equals(stored)
                ? stored
                : next.filter(whole -> whole.toString().length() <= LONGEST);
    }

    private static ClusterDeclaration keepingSafeguards(ClusterDeclaration written, ClusterDeclaration before) {
        Optional<Storage> storage = before.storage()
                .map(old -> written.storage()
                        .map(wanted -> wanted.withFsync(old.fsync())
                                .withWhenDeleted(old.whenDeleted())
                                .withKeepUnused(old.keepUnused()))
                        .orElse(old))
                .or(written::storage);
        ClusterDeclaration kept =
                written.withStorage(storage).withBackup(before.backup().or(written::backup));
        return kept.equals(written) ? written : heedingShardLoss(kept, written);
    }

    /** A shard that has come back empty is never refilled. So a written {@code onShardLoss} that prevents this does not wait to be stored. */
    private static ClusterDeclaration heedingShardLoss(ClusterDeclaration inForce, ClusterDeclaration written) {
        return written.backup()
                .map(BackupSpec::onShardLoss)
                .filter(choice -> choice == BackupSpec.OnShardLoss.RESTORE || choice == BackupSpec.OnShardLoss.WAIT)
                .flatMap(choice -> inForce.backup().map(old -> old.withOnShardLoss(choice)))
                .map(backup -> inForce.withBackup(Optional.of(backup)))
                .orElse(inForce);
    }

    /** Returns the declaration of a cluster that was Invalid before any spec was stored. Its volumes stay as they are, and no backup expires. */
    private static ClusterDeclaration asPodsShow(ClusterDeclaration written, Observation observation) {
        KubernetesView view = observation.kubernetes();
        Optional<Volume> newest = view.pods().values().stream()
                .sorted(Comparator.comparing(PodView::createdAt).reversed())
                .flatMap(
                        pod -> pod.volume().map(name -> view.volumes().volumes().get(name)).stream())
                .filter(volume -> volume.bound() && volume.requestedBytes() > 0)
                .findFirst();
        boolean syncsAlways = observation.reports().values().stream()
                .anyMatch(report -> report instanceof NodeReport.Reachable server
                        && Storage.Fsync.ALWAYS
                                .directive()
                                .equals(server.directives().get(VolumeDirectives.FSYNC)));
        Optional<Storage> storage = newest.map(volume -> new Storage(
                        Long.toString(volume.requestedBytes()),
                        volume.className(),
                        syncsAlways ? Storage.Fsync.ALWAYS : Storage.Fsync.EVERY_SECOND,
                        volume.owner().isPresent() ? Storage.WhenDeleted.DELETE : Storage.WhenDeleted.RETAIN,
                        Storage.LONGEST_KEEP))
                .or(written::storage);
        return written.withStorage(storage)
                .withBackup(written.backup().map(backup -> backup.withRetention(BackupSpec.Retention.FOR_EVER)));
    }
}
