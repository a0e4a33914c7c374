package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The backup before an upgrade to a release whose data the running release can't read. It is the only way back once a primary is upgraded. */
public final class UpgradeBackup {

    /** An upgrade that was called off, and is begun again later than this, gets a new backup. */
    private static final Duration VALID_FOR = Duration.ofDays(1);

    /** The name of a backup has the minute of its creation, so no pause is shorter. */
    private static final Duration SHORTEST_PAUSE = Duration.ofMinutes(1);

    private UpgradeBackup() {}

    /** False if the status alone shows that no such backup is needed. */
    public static boolean mayBeDue(ClusterStatus published, ClusterSpec spec) {
        return published
                .version()
                .flatMap(Member::version)
                .filter(oldest -> !Guards.canRead(oldest, spec.server().version()))
                .isPresent();
    }

    /** Returns what the rolling update waits for. */
    public static Optional<WaitsUntil> obstacle(Situation situation) {
        if (!isNeeded(situation)) {
            return Optional.empty();
        }
        return Optional.of(new WaitsUntil(attempts(situation).stream()
                .max(Comparator.comparing(Backup::createdAt))
                .filter(last -> !last.isUnfinished() || last.status().failures() > 0)
                .map(last -> "a backup is Completed, because the upgrade can't be undone (ValkeyBackup " + last.name()
                        + " has failed; to go on without a backup, annotate it with " + Backup.KEEP + "=false)")
                .orElse("a backup is Completed, because the upgrade can't be undone")));
    }

    /** Returns the creation of the ValkeyBackup, if it is due. Each failure doubles the pause before the next. */
    public static Optional<BackupAction> creation(Situation situation) {
        if (!isNeeded(situation) || situation.spec().hibernate()) {
            return Optional.empty();
        }
        List<Backup> attempts = attempts(situation);
        Duration pause = SHORTEST_PAUSE.multipliedBy(1L << Math.clamp(attempts.size() - 1, 0, 10));
        boolean waits = attempts.stream()
                .anyMatch(backup -> backup.isUnfinished() || situation.isRecent(backup.createdAt(), pause));
        return waits
                ? Optional.empty()
                : Optional.of(new BackupAction.Create(Backup.scheduledName(
                        prefix(situation), situation.metadata().uid(), situation.now())));
    }

    /** True if the data of a server with this version must not get the spec's yet. */
    public static boolean holdsBack(ServerVersion version, Situation situation) {
        return !Guards.canRead(version, situation.spec().server().version()) && isMissing(situation);
    }

    private static boolean isNeeded(Situation situation) {
        return primaries(situation).findAny().isPresent() && isMissing(situation);
    }

    private static Stream<ServerVersion> primaries(Situation situation) {
        return situation.live().stream().filter(Member::ownsSlots).flatMap(member -> member.version().stream());
    }

    private static boolean isMissing(Situation situation) {
        ServerVersion wanted = situation.spec().server().version();
        // An unfinished restore may need the new release, and no backup can be taken before its end.
        return situation.spec().backup().isPresent()
                && situation.cluster().kubernetes().details().backups().isPresent()
                && situation.hasBeenActive()
                && Filling.of(situation).isEmpty()
                && primaries(situation).noneMatch(runs -> Guards.canRead(runs, wanted))
                && attempts(situation).stream()
                        .noneMatch(backup -> backup.status().state() == BackupStatus.State.COMPLETED
                                || backup.keep().equals(Optional.of(false)));
    }

    private static List<Backup> attempts(Situation situation) {
        String prefix = prefix(situation) + "-";
        String suffix = Backup.suffix(situation.metadata().uid());
        return situation.cluster().kubernetes().backups().backups().stream()
                .filter(backup ->
                        backup.name().startsWith(prefix) && backup.name().endsWith(suffix))
                .filter(backup -> backup.isUnfinished() || situation.isRecent(backup.createdAt(), VALID_FOR))
                .toList();
    }

    private static String prefix(Situation situation) {
        return situation.metadata().key().name() + "-before-valkey-"
                + situation.spec().server().version().release().replace('.', '-');
    }
}
