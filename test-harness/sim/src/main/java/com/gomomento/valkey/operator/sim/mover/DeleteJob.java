package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Deletes the files of a backup. */
record DeleteJob(MoverProcess mover, Backup backup, Bucket bucket) implements Job {

    @Override
    public List<BooleanSupplier> steps() {
        return List.of(() -> {
            mover.reachStore();
            bucket.delete(backup);
            return true;
        });
    }

    @Override
    public MoverReport completed() {
        return MoverReport.of(MoverReport.Stage.COMPLETED, "");
    }
}
