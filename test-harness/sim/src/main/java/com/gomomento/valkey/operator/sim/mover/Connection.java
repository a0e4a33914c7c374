package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.util.Optional;

/** A mover's connection to the very server that its task names. */
final class Connection {

    private final MoverTask.Node node;
    private final Server server;
    private final String username;
    private final SecretText password;

    /** Logs in, or throws a {@link Failure}. */
    Connection(ValkeyNetwork network, MoverTask.Node node, MoverUser user, SecretText password) {
        this.node = node;
        this.username = user.username();
        this.password = password;
        this.server = network.at(node.ip())
                .filter(there -> there.answers()
                        && there.acl().admits(user.username(), password)
                        && there.id().equals(node.id()))
                .orElseThrow(() -> new Failure("the mover can't log in to pod " + node.name()));
    }

    /** Returns the server, or throws a {@link Failure} if it has ended or has closed the connection. */
    Server server() {
        if (server.hasEnded() || !server.acl().keeps(username, password)) {
            throw new Failure("the mover lost its connection to pod " + node.name());
        }
        return server;
    }

    /** False while the server is frozen. */
    boolean answers() {
        return server().answers();
    }

    /** Returns the slots of a primary that are not open, or throws a {@link Failure} if it is no primary. */
    SlotSet slots() {
        return wholeSlots(server()).orElseThrow(() -> new Failure("pod " + node.name() + " is no longer a primary"));
    }

    /** The same for any server; empty if it is no primary. */
    static Optional<SlotSet> wholeSlots(Server server) {
        NodeReport.Reachable report = server.report();
        if (report.role() != Role.PRIMARY) {
            return Optional.empty();
        }
        return Optional.of(
                server.standalone().isPresent()
                        ? SlotSet.ALL
                        : server.ownSlots()
                                .minus(SlotSet.union(report.self().openSlots().stream()
                                        .map(open -> SlotSet.of(open.slot()))
                                        .toList())));
    }
}
