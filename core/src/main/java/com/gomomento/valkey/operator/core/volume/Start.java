package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How a new pod takes over an old volume. Before its server runs, the pod checks the stamp, cuts a torn end off the append-only file, and
 * writes a new {@code nodes.conf}.
 *
 * @param volume the name of the volume
 * @param stamp {@link Reading#stamp}. If the files have another, the volume was chosen on an outdated reading, and the pod fails.
 * @param writtenAt {@link Reading#writtenAt}
 * @param tornBytes {@link Reading#tornBytes}
 * @param position what the server is to be: a primary, with a config epoch above all that are known. A standalone server has no
 *     {@code nodes.conf}, and gets that epoch as its term when it is promoted.
 * @param currentEpoch the same for all servers that start together, and at least the epoch of each
 * @param openSlots slots that it goes on moving key by key. Each peer is listed without an address, and owns the slots that
 *     come from it.
 * @param foreign slots that are known to be another shard's. {@link #PLACEHOLDER} owns them, so the server drops what keys it has left in
 *     them. Otherwise it would claim these slots with its high epoch, and their owner would drop the live keys.
 * @param closed true if a restore or an import of the shard is unfinished. No client can log in then until the operator has set the users.
 */
public record Start(
        String volume,
        String stamp,
        Instant writtenAt,
        long tornBytes,
        Position position,
        long currentEpoch,
        List<OpenSlot> openSlots,
        SlotSet foreign,
        boolean closed) {

    /** The annotation in which a pod has its {@link #text}. */
    public static final String ANNOTATION = "valkey.gomomento.com/start";

    /** The message with which a pod ends if the files differ from their reading. Such an end says nothing about the pod's spec. */
    public static final String OUTDATED = "the volume has changed since it was read, so the operator reads it again";

    /**
     * A node that does not exist, and is listed without an address. A server that lists it counts as starting, and is introduced to no other.
     * The operator makes the server forget it after a last check that no other server has its slots. It is not listed as failed, because a
     * server that has been in a minority serves nobody for another 5 s.
     */
    public static final NodeId PLACEHOLDER = new NodeId("f".repeat(40));

    /** Copies the list. */
    public Start {
        openSlots = List.copyOf(openSlots);
        Check.that(!foreign.intersects(position.slots()), "slots are both the server's own and another shard's");
    }

    /** Describes a server that clients may use as soon as it has loaded. */
    public Start(
            String volume,
            String stamp,
            Instant writtenAt,
            long tornBytes,
            Position position,
            long currentEpoch,
            List<OpenSlot> openSlots,
            SlotSet foreign) {
        this(volume, stamp, writtenAt, tornBytes, position, currentEpoch, openSlots, foreign, false);
    }

    /** True if a server has started on an old volume, and still lists the placeholder. A server that has joined may have it from gossip. */
    public static boolean isHeldBack(NodeRecord record, NodeReport.Reachable server) {
        return record.status().nodeId().isEmpty() && server.view().lists(PLACEHOLDER);
    }

    /** Returns the value of the pod's annotation. */
    public String text() {
        KeyValueText.Writer words = new KeyValueText.Writer()
                .put("volume", volume)
                .put("stamp", stamp)
                .put("writtenAt", writtenAt.getEpochSecond())
                .put("tornBytes", tornBytes);
        position.write(words)
                .put("currentEpoch", currentEpoch)
                .put("open", openSlots)
                .put("foreign", foreign);
        return (closed ? words.put("closed", true) : words).text();
    }

    /** Reads {@link #text}; empty for any other text. */
    public static Optional<Start> parse(String text) {
        return KeyValueText.parse(
                text,
                words -> new Start(
                        words.text("volume"),
                        words.text("stamp"),
                        Instant.ofEpochSecond(words.number("writtenAt")),
                        words.number("tornBytes"),
                        Position.read(words),
                        words.number("currentEpoch"),
                        words.openSlots("open"),
                        words.slots("foreign"),
                        words.has("closed")));
    }
}
