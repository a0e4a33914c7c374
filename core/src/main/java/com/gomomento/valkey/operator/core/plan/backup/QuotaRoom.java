package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.rule.Quotas;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;

/** Says whether the mover of a backup or of a journal has to leave its place in a ResourceQuota to another pod of the cluster. */
final class QuotaRoom {

    /** These tries take longer than a mover needs to end. A pod that is refused more often does not fit without the mover either. */
    private static final int MOST_TRIES = 7;

    /** The ledger keeps a refusal for a while after its action is no longer needed. */
    private static final Duration RETRIED_WITHIN = Duration.ofSeconds(5);

    static final String GAVE_WAY = "it gave way to another pod of the cluster, which a ResourceQuota had refused";

    private QuotaRoom() {}

    /** True if a quota has lately begun to refuse a server, the reader of a volume, or the mover of a restore. */
    static boolean isNeeded(Situation situation) {
        return situation.ledger().refusals().entrySet().stream()
                .anyMatch(entry -> isOfAnotherPod(entry.getKey(), situation) && isRecent(entry.getValue(), situation));
    }

    /** The same, or the mover of a backup. Without backups, a journal would grow for ever. */
    static boolean isNeededOfJournal(Situation situation) {
        Ledger.Refusal ofBackup = situation.ledger().refusals().get(BackupAction.Start.key(MoverUser.BACKUP));
        return isNeeded(situation) || (ofBackup != null && isRecent(ofBackup, situation));
    }

    private static boolean isOfAnotherPod(String key, Situation situation) {
        return key.startsWith("create member ")
                || key.startsWith("create pod ")
                || (key.equals(BackupAction.Start.key(MoverUser.RESTORE)) && !isForAList(situation));
    }

    private static boolean isRecent(Ledger.Refusal refusal, Situation situation) {
        return Quotas.lackRoomForPod(refusal)
                && refusal.times() <= MOST_TRIES
                && refusal.retryAt().plus(RETRIED_WITHIN).isAfter(situation.now());
    }

    /** A list of backups is no reason to interrupt one. */
    private static boolean isForAList(Situation situation) {
        return Filling.of(situation).isEmpty() && StoreListing.wanted(situation).isPresent();
    }
}
