package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.Optional;

/** Answers what a restore or an import means for the other rules. A fill counts once it is in the status, which closes the servers. */
public final class Filling {
    private Filling() {}

    /** Returns the restore or import that is not finished. */
    public static Optional<Fill> of(Situation situation) {
        return situation.cluster().published().flatMap(ClusterStatus::unfinishedFill);
    }

    /** True while a restore or an import runs, or a restore is being prepared. */
    public static boolean isUnderWay(Situation situation) {
        return of(situation).isPresent() || preparing(situation).isPresent();
    }

    /** True if the cluster is new, and the status has yet to say that it will be filled. No slot may get an owner before. */
    public static boolean isUnannounced(Situation situation) {
        return !situation.formed()
                && situation.spec().bootstrap().isPresent()
                && of(situation).isEmpty();
    }

    /** True if no client can have written to the cluster yet: it has no slots, or is still getting the data of {@code spec.bootstrap}. */
    public static boolean isNew(Situation situation) {
        return !situation.formed()
                || of(situation).filter(Fill::isBootstrapping).isPresent();
    }

    /** True for a standby, until its promotion is complete. */
    public static boolean isStandby(Situation situation) {
        return of(situation).filter(Fill::isBootstrapping).isPresent()
                && situation
                        .spec()
                        .bootstrap()
                        .filter(Bootstrap.Standby.class::isInstance)
                        .isPresent();
    }

    /** True if the user asks for the cut-over of an import, or for the promotion of a standby. */
    public static boolean isToCutOver(Situation situation) {
        return situation.spec().bootstrap().filter(Bootstrap::isToCutOver).isPresent();
    }

    /** True if the whole cluster is closed. The mover begins anew after a loss, so no lost key is missed. */
    public static boolean replacesAllKeys(Situation situation) {
        return of(situation).filter(Fill::replacesAllKeys).isPresent();
    }

    /** Returns the request for a restore into the running cluster, until it has closed the cluster or has failed. */
    public static Optional<RestoreRequest> preparing(Situation situation) {
        return situation.cluster().published().flatMap(Filling::preparing);
    }

    /** Like {@link #preparing(Situation)}, by a status. */
    public static Optional<RestoreRequest> preparing(ClusterStatus status) {
        return status.restoreRequest().filter(RestoreRequest::isPreparing);
    }

    /** Returns the request for a restore if the published status lets clients only read, because the present data is backed up for it. */
    public static Optional<RestoreRequest> readOnlyRequest(Situation situation) {
        return situation.cluster().published().flatMap(ClusterStatus::readOnlyRequest);
    }

    /** True if there is a {@link #readOnlyRequest}. */
    public static boolean isReadOnly(Situation situation) {
        return readOnlyRequest(situation).isPresent();
    }

    /** Returns what the user wants for slots whose data is lost; never {@code DEFAULT}. */
    public static BackupSpec.OnShardLoss onShardLoss(Situation situation) {
        BackupSpec.OnShardLoss written =
                situation.spec().backup().map(BackupSpec::onShardLoss).orElse(BackupSpec.OnShardLoss.EMPTY);
        if (written != BackupSpec.OnShardLoss.DEFAULT) {
            return written;
        }
        // The clients of a cache that may evict any key expect missing keys.
        return MemoryFit.evicts(situation.spec().resolved())
                ? BackupSpec.OnShardLoss.EMPTY
                : BackupSpec.OnShardLoss.WAIT;
    }

    /** True if lost slots get owners that are closed to clients. With a journal they always do, because it must learn of the loss first. */
    public static boolean closesLostSlots(Situation situation) {
        return onShardLoss(situation) != BackupSpec.OnShardLoss.EMPTY
                || situation.spec().keepsJournal();
    }

    /** Returns the end of a sentence about slots whose data is lost, if they simply come back. */
    public static String ifEmpty(String words, Situation situation) {
        boolean empty = onShardLoss(situation) == BackupSpec.OnShardLoss.EMPTY && !replacesAllKeys(situation);
        return empty ? words : "";
    }

    /**
     * True if a member may get slots that have no owner. If they are to be filled, its server must have been closed to clients. A refill
     * that the user has given up counts until the status says so, because the user may ask for it again until then.
     *
     * @param lost true if clients may have written to the slots
     */
    public static boolean mayClaim(Member member, boolean lost, Situation situation) {
        boolean filled = of(situation).isPresent() || (lost && closesLostSlots(situation));
        return (!filled || closes(member, situation)) && mayFollow(member, situation);
    }

    /** True if a member may copy its shard. If the shard is closed to clients or to their writes, its server must be so, too. */
    public static boolean mayFollow(Member member, Situation situation) {
        return !(closes(member, situation) || isReadOnly(situation)) || hasUsers(member, situation);
    }

    /** True if a member has listed the users that it is to have, among them the mover's. */
    public static boolean hasUsers(Member member, Situation situation) {
        return situation
                .cluster()
                .access()
                .users()
                .filter(users -> users.proven().contains(member.name()))
                .isPresent();
    }

    /** True if a member's shard is closed to clients. */
    public static boolean closes(Member member, Situation situation) {
        return closes(member.shard(), situation);
    }

    /** True if a shard is closed to clients. */
    public static boolean closes(ShardId shard, Situation situation) {
        return of(situation).filter(fill -> fill.closes(shard)).isPresent();
    }
}
