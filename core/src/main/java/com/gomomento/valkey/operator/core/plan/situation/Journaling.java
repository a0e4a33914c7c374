package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.Optional;

/** Whether the cluster needs a mover for its journal now, and which. */
public final class Journaling {

    private Journaling() {}

    /** True if the cluster has data that clients may change. */
    public static boolean isWanted(Situation situation) {
        return situation.spec().keepsJournal()
                && situation.formed()
                && !Filling.replacesAllKeys(situation)
                && !Hibernation.isReached(situation)
                && !situation.metadata().deleting();
    }

    /** Returns the mover, if it has the task that a new one would get. */
    public static Optional<Mover> mover(Situation situation) {
        return situation
                .cluster()
                .kubernetes()
                .backups()
                .mover(MoverUser.JOURNAL)
                .filter(mover -> token(situation).equals(Optional.of(mover.token())));
    }

    /** Returns the name of a new mover's task. The servers are no part of it, because the mover finds new ones by itself. */
    public static Optional<String> token(Situation situation) {
        return situation
                .spec()
                .backup()
                .flatMap(spec -> situation
                        .cluster()
                        .kubernetes()
                        .credentials()
                        .map(credentials -> "journal-"
                                + Fingerprint.of(
                                                spec.store().toString(),
                                                closed(situation).toString(),
                                                situation
                                                        .spec()
                                                        .moverResources()
                                                        .toString(),
                                                MoverUser.JOURNAL
                                                        .password(
                                                                credentials.operator(),
                                                                situation
                                                                        .cluster()
                                                                        .backupSummary()
                                                                        .journalAttempt())
                                                        .sha256Hex())
                                        .hex()));
    }

    /** Returns the lost slots that are closed to clients. */
    public static SlotSet closed(Situation situation) {
        return Filling.of(situation).flatMap(Fill::lost).map(Fill.Lost::slots).orElse(SlotSet.EMPTY);
    }
}
