package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Source;
import com.gomomento.valkey.operator.mover.task.Task;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.util.List;

/** Copies a running Redis or Valkey into a new cluster that is closed to clients, and cuts over when the user asks for it. */
public record ImportTask(Task task, Progress progress) {
    /**
     * Returns once the cluster has all of the source's data, and writes on the source are paused if it allows that.
     *
     * @throws Failure if another try may work
     * @throws Refusal if another try would meet the same
     */
    public void run() {
        Source source = task.source();
        List<SourceShard> shards = SourceShard.discover(new SourceAccess(source));
        try (Destination destination = Destination.open(task.cluster())) {
            progress.onStop(destination::close);
            Warnings warnings = new Warnings();
            ImportContext context = new ImportContext(
                    source, shards, destination, progress, warnings, new Comparison(shards, destination, warnings));
            List<Info> infos = context.readInfos();
            destination.refuseItself(infos);
            destination.admit(infos, warnings);
            if (source.mustScan()) {
                new ScanMethod(context).run("the import has scanned the source");
                return;
            }
            if (infos.stream().anyMatch(SourceInfo::isSubstitute)) {
                if (source.spec().method().isPresent()) {
                    throw new Failure("the source forbids INFO, so the import can't follow it;"
                            + " give its user +info, or set spec.bootstrap.import.method to Scan");
                }
                new ScanMethod(context).run("the source forbids INFO, so the import has scanned it");
                return;
            }
            try {
                new FollowMethod(context).run(infos);
            } catch (ReplicationLink.Forbidden e) {
                if (source.spec().method().isPresent()) {
                    throw e;
                }
                new ScanMethod(context).run("the source forbids replication, so the import has scanned it");
            }
        } finally {
            shards.forEach(SourceShard::close);
        }
    }
}
