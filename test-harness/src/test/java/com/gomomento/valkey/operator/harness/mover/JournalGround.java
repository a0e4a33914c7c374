package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.mover.task.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The mover of a journal, and what its tests share. */
final class JournalGround implements AutoCloseable {

    static final String UID = "the-uid";

    /** A time, with a line for each key that the cluster had then. */
    record Moment(String after, Instant time, List<String> data) {}

    private final Path scratch;
    private final ObjectNode store;
    private final ObjectNode further = Fields.JSON.createObjectNode();
    private Mover mover;

    JournalGround(Path scratch, ObjectNode store, MoverCluster source) {
        this.scratch = scratch;
        this.store = store;
        this.mover = start(source);
    }

    Mover start(MoverCluster source) {
        ObjectNode task = Mover.task("journal")
                .put("keepFromFile", scratch.resolve("keep-from").toString())
                .set("store", store);
        task.putObject("provenance").put("clusterUID", UID).put("formedAt", Instant.EPOCH.toString());
        task.setAll(further);
        return new Mover(scratch, task.set("cluster", source.toTask(MoverUser.JOURNAL)));
    }

    Mover mover() {
        return mover;
    }

    /** Kills the mover, and starts the next one when {@code meanwhile} has returned. */
    void restart(MoverCluster source, Runnable meanwhile) {
        mover.kill();
        meanwhile.run();
        mover = start(source);
    }

    /** Waits until the store has the writes up to now, and returns the times of the journal. {@code write} keeps the cluster from being idle. */
    JsonNode await(Runnable write) {
        Instant now = Instant.now();
        return mover.await("the writes up to " + now, report -> {
                    write.run();
                    return report.has("journal")
                            && time(report.path("journal"), "until").isAfter(now);
                })
                .path("journal");
    }

    static Instant time(JsonNode object, String field) {
        return Instant.parse(object.path(field).asString());
    }

    /** Notes what these primaries have while nobody writes. {@code touch} is a write that changes nothing. */
    Moment moment(String after, List<ValkeyServer> primaries, Runnable touch) throws IOException {
        List<String> data = Restores.describe(primaries);
        // The point that has reached this time was made a moment later.
        Instant time = time(await(touch), "until").plusMillis(900);
        Eventually.holds("that moment", Mover.LIMIT, () -> Instant.now().isAfter(time));
        return new Moment(after, time, data);
    }

    ObjectNode restore(MoverCluster target, Optional<Instant> time) {
        ObjectNode task = Mover.task("restore").set("store", store);
        task.putObject("backup").put("name", new JournalTime(Optional.empty(), time, false).name());
        return task.set("cluster", target.toTask(MoverUser.RESTORE));
    }

    /** Starts a standby, which {@link #promote} ends. */
    Mover standby(MoverCluster target) {
        return new Mover(
                scratch,
                restore(target, Optional.empty())
                        .put("action", "standby")
                        .put("formedAt", Instant.EPOCH.toString())
                        .put("cutOverFile", scratch.resolve("cut-over").toString()));
    }

    JsonNode promote(Mover standby) throws IOException {
        Files.writeString(scratch.resolve("cut-over"), "true");
        return Mover.assertEnded(standby.result(), "Completed");
    }

    void keepFrom(Instant time) throws IOException {
        Files.writeString(scratch.resolve("keep-from"), time.toString());
    }

    /** Tells the next movers that lost slots have just come back empty. */
    void emptied() {
        further.put("lastEmptied", Instant.now().toString());
    }

    void assertRestores(Moment moment, MoverCluster target) throws IOException {
        JsonNode report = assertEnds(restore(target, Optional.of(moment.time())), "Completed");
        assertThat(Restores.describe(target.primaries()))
                .as("the data after %s", moment.after())
                .isNotEmpty()
                .containsExactlyElementsOf(moment.data());
        assertThat(time(report, "takenAt")).isBeforeOrEqualTo(moment.time());
    }

    @Override
    public void close() {
        mover.close();
    }
}
