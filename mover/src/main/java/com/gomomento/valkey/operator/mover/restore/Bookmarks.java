package com.gomomento.valkey.operator.mover.restore;

import static com.gomomento.valkey.operator.valkey.protocol.RespWriter.words;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.journal.Mark;
import com.gomomento.valkey.operator.mover.journal.Place;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.sink.Primary;
import com.gomomento.valkey.operator.mover.sink.Servers;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.mover.wire.ScratchKeys;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A key on each primary of a standby, which says what its slots have. It is deleted before each step, and written after it. Replicas get it in
 * the order of the writes, so after a failover it is either right or absent. A shard without one is built anew.
 */
record Bookmarks(Target target, String store) {

    /**
     * What a standby has.
     *
     * @param time the oldest point among its slots; empty if it has none
     */
    record State(Optional<JournalTime> time, List<Place> places) {

        /** Returns the time of its point, unless it lacks slots. */
        Optional<Instant> whole() {
            boolean all = SlotSet.union(
                            places.stream().map(place -> place.mark().slots()).toList())
                    .equals(SlotSet.ALL);
            return all ? time.flatMap(JournalTime::time) : Optional.empty();
        }

        Instant reached() {
            return places.stream()
                    .map(place -> place.mark().at())
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /** Returns what the servers have of the journal that is asked for. They must be in {@code import-mode}. */
    State read(JournalTime asked) {
        List<JournalTime> times = new ArrayList<>();
        List<Place> places = new ArrayList<>();
        for (Primary primary : primaries()) {
            read(primary)
                    .ifPresent(bookmark -> JournalTime.named(bookmark.text("time"))
                            .filter(time ->
                                    asked.journal().isEmpty() || asked.journal().equals(time.journal()))
                            .filter(time -> times.isEmpty()
                                    || times.getFirst().journal().equals(time.journal()))
                            .ifPresent(time -> {
                                times.add(time);
                                bookmark.objects("places")
                                        .forEach(place ->
                                                places.add(new Place(Mark.of(place), place.smallNumber("database"))));
                            }));
        }
        return new State(
                times.stream().min(Comparator.comparing(time -> time.time().orElseThrow())), Place.merged(places));
    }

    private Optional<Fields> read(Primary primary) {
        try {
            if (!(target.call(slot(primary), 0, words("GETEX", key(primary))) instanceof Reply.Bulk(byte[] json))) {
                return Optional.empty();
            }
            Fields bookmark = Fields.parse(json, "the standby's position on pod " + primary.pod());
            Info server = info(primary);
            // A key that has expired since may be one whose TTL the source prolongs. Only these two servers can have
            // been primaries.
            boolean follows = server.is("master_replid", bookmark.text("replicationId"))
                    || server.is("master_replid2", bookmark.text("replicationId"));
            long dropped = server.is("run_id", bookmark.text("server")) ? bookmark.number("droppedKeys") : 0;
            boolean valid = follows
                    && server.droppedKeys() == dropped
                    && bookmark.text("store").equals(store)
                    && bookmark.slots("slots").equals(primary.slots());
            return valid ? Optional.of(bookmark) : Optional.empty();
        } catch (IOException e) {
            throw Servers.lost(primary.shard().primary(), e);
        }
    }

    /** Returns when all primaries have it. */
    void write(State state) {
        for (Primary primary : primaries()) {
            try {
                Info server = info(primary);
                ObjectNode bookmark = Fields.JSON
                        .createObjectNode()
                        .put("store", store)
                        .put("time", state.time().orElseThrow().name())
                        .put("slots", Manifest.text(primary.slots()))
                        .put("server", server.text("run_id"))
                        .put("replicationId", server.text("master_replid"))
                        .put("droppedKeys", server.droppedKeys());
                state.places().stream()
                        .filter(place -> place.mark().slots().intersects(primary.slots()))
                        .forEach(place -> place.of(place.mark().slots().and(primary.slots()))
                                .mark()
                                .writeTo(bookmark.withArrayProperty("places").addObject())
                                .put("database", place.database()));
                target.send(slot(primary), 0, words("SET", key(primary), bookmark.toString()));
            } catch (IOException e) {
                throw Servers.lost(primary.shard().primary(), e);
            }
        }
        target.await();
    }

    void delete() {
        primaries().forEach(primary -> target.send(slot(primary), 0, words("DEL", key(primary))));
    }

    private List<Primary> primaries() {
        return target.primaries().stream()
                .filter(primary -> !primary.slots().isEmpty())
                .toList();
    }

    private Info info(Primary primary) throws IOException {
        return Info.parse(target.call(slot(primary), 0, words("INFO", "server", "replication", "stats"))
                .text());
    }

    private static int slot(Primary primary) {
        return primary.slots().ranges().getFirst().first();
    }

    private static byte[] key(Primary primary) {
        return ScratchKeys.shared(slot(primary), "standby");
    }
}
