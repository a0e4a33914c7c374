package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Optional;

/**
 * The mover that lists a store for {@code kubectl valkey backups}. Its log is the answer, so its pod stays until the annotation is removed. It
 * has the pod name of a restore, because a backup may run for hours.
 */
public final class StoreListing {
    /** Each new value of this annotation of a ValkeyCluster asks for a new list. */
    public static final String ANNOTATION = Markers.PREFIX + "list-backups";

    private static final int LONGEST = 64;

    private StoreListing() {}

    static Optional<MoverTask> wanted(Situation situation) {
        return situation
                .metadata()
                .annotation(ANNOTATION)
                .flatMap(value -> store(situation)
                        .map(store -> new MoverTask(
                                "list-" + value.substring(0, Math.min(LONGEST, value.length())),
                                new MoverTask.Restore(
                                        store,
                                        Optional.empty(),
                                        Optional.empty(),
                                        List.of(),
                                        SlotSet.EMPTY,
                                        MoverTask.Extent.LIST),
                                Optional.empty(),
                                Optional.of(situation.spec().server().resources()))));
    }

    /** Whoever looks for the first data of a new cluster means the store of {@code spec.bootstrap}. */
    private static Optional<Store> store(Situation situation) {
        Optional<Store> ofBackups = situation.spec().backup().map(BackupSpec::store);
        Optional<Store> ofBootstrap = situation
                .spec()
                .bootstrap()
                .flatMap(asked -> asked instanceof Bootstrap.FromFiles files
                        ? Optional.of(files.store())
                        : asked.fromStore().map(Bootstrap.FromStore::store));
        return Filling.isNew(situation) ? ofBootstrap.or(() -> ofBackups) : ofBackups.or(() -> ofBootstrap);
    }
}
