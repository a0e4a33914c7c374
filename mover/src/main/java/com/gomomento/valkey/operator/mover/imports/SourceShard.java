package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeLine;
import com.gomomento.valkey.operator.mover.rdb.RdbException;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.ClusterNodes;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Endpoint;
import com.gomomento.valkey.operator.mover.wire.FirstContact;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One primary of the source, with a connection for queries and for the write pause. Only one thread may use it at a time. */
final class SourceShard implements Origin, AutoCloseable {
    /** The timeout for commands that a server answers at once. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final SourceAccess access;
    private final Endpoint endpoint;
    private final Optional<String> nodeId;
    private final SlotSet slots;
    private final SlotSet slotsOfAll;
    private Optional<Connection> control = Optional.empty();

    private SourceShard(
            SourceAccess access, Endpoint endpoint, Optional<String> nodeId, SlotSet slots, SlotSet slotsOfAll) {
        this.access = access;
        this.endpoint = endpoint;
        this.nodeId = nodeId;
        this.slots = slots;
        this.slotsOfAll = slotsOfAll;
    }

    /** Returns the server at the spec's address, or all primaries with slots if it belongs to a cluster. */
    static List<SourceShard> discover(SourceAccess access) {
        try (Connection seed = FirstContact.open(access.seed(), TIMEOUT)) {
            Info info = SourceInfo.read(seed::ask);
            if (info.is("redis_mode", "sentinel") || info.is("server_mode", "sentinel")) {
                throw new Refusal("the source " + access.seed()
                        + " is a Sentinel; set spec.bootstrap.import.address to the primary that it watches");
            }
            String version = info.find("redis_version").orElse("");
            if (version.matches("([0-5]\\.|6\\.[01]\\.).*")) {
                throw new Refusal("the source runs Redis " + version + ", and an import needs 6.2 or newer;"
                        + " upgrade it, or restore its RDB file with spec.bootstrap.restore");
            }
            if (!info.is("cluster_enabled", "1")) {
                return List.of(new SourceShard(access, access.seed(), Optional.empty(), SlotSet.ALL, SlotSet.ALL));
            }
            ClusterNodes view = ClusterNodes.read(seed);
            SlotSet all = assigned(view);
            if (all.isEmpty()) {
                throw new Failure("the source " + access.seed() + " belongs to a cluster that has no slots");
            }
            return view.nodes().stream()
                    .filter(node -> node.isPrimary() && !node.slots().isEmpty())
                    .map(node -> new SourceShard(
                            access, access.find(node, TIMEOUT), Optional.of(node.id()), node.slots(), all))
                    .toList();
        } catch (IOException e) {
            throw access.explain(access.seed(), e);
        }
    }

    private static SlotSet assigned(ClusterNodes view) {
        return SlotSet.union(view.nodes().stream().map(NodeLine::slots).toList());
    }

    @Override
    public SlotSet slots() {
        return slots;
    }

    @Override
    public boolean isAlone() {
        return slots.equals(slotsOfAll);
    }

    /** Opens another connection. */
    Connection connect(Duration timeout) throws IOException {
        return Connection.open(endpoint, timeout);
    }

    /** Sends a command, and returns an error as a reply. After a broken connection, the next call reconnects. */
    Reply ask(String... words) throws IOException {
        try {
            if (control.isEmpty()) {
                control = Optional.of(connect(TIMEOUT));
            }
            return control.get().ask(words);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns its INFO, and fails unless it is still a primary with the same slots, of which none is moving. */
    Info readInfo() throws IOException {
        Info info = SourceInfo.read(this::ask);
        if (info.is("role", "slave")) {
            throw new Failure(
                    "the source " + this + " is a replica, and the cut-over can pause writes only on a primary;"
                            + (nodeId.isPresent()
                                    ? " the next try finds the new one"
                                    : " check spec.bootstrap.import.address"));
        }
        if (nodeId.isPresent()) {
            ClusterNodes view = ClusterNodes.parse(ask("CLUSTER", "NODES").text());
            NodeLine myself = view.myself();
            if (!myself.id().equals(nodeId.get())) {
                throw new Failure("another node answers at " + this + " than the source's CLUSTER NODES names;"
                        + " the mover must reach each primary at the address that it announces");
            }
            if (!myself.slots().equals(slots) || !myself.open().isEmpty() || !slotsOfAll.containsAll(assigned(view))) {
                throw slotsMove();
            }
        }
        return info;
    }

    /** Like {@link #readInfo}, for when the import can't go on without an answer. */
    Info readInfoOrFail() {
        try {
            return readInfo();
        } catch (IOException e) {
            throw explain(e);
        }
    }

    /** It uses a connection of its own, so any thread may call it. */
    @Override
    public Optional<String> trueName(String name) {
        try (Connection connection = connect(TIMEOUT)) {
            return connection.ask("COMMAND", "INFO", name) instanceof Reply.Array(List<Reply> found)
                            && found.getFirst() instanceof Reply.Array(List<Reply> fields)
                    ? Optional.of(fields.getFirst().text())
                    : Optional.empty();
        } catch (IOException e) {
            throw explain(e);
        }
    }

    @Override
    public void meetResharding() {
        throw slotsMove();
    }

    Failure slotsMove() {
        return new Failure("slots of the source " + this + " are moving, which would lose keys;"
                + " finish the resharding, and start none until the cut-over");
    }

    /** Returns what to tell the user about a snapshot, a value or a command that came from here and can't be read. */
    RuntimeException unreadable(IOException e) {
        if (e instanceof RdbException rdb && rdb.reason() == RdbException.Reason.UNSUPPORTED) {
            return new Refusal("the source " + this + " " + e.getMessage(), e);
        }
        return new Failure(
                "what the source " + this + " sent " + (e instanceof RdbException ? "" : "can't be read: ")
                        + e.getMessage(),
                e);
    }

    Failure explain(IOException e) {
        return access.explain(endpoint, e);
    }

    @Override
    public void close() {
        control.ifPresent(Connection::close);
        control = Optional.empty();
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
