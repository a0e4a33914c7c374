package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.wire.AdminConnection;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Sends independent commands to one server over several connections at once.
 *
 * <p>Since 8.0, a primary answers {@code SETSLOT} only after its replicas have received it. It also writes
 * {@code nodes.conf} each time. Commands that arrive together share the wait and the write.
 *
 * <p>If half of the allowed connections are already open, only one is used. More would close connections that others
 * use.
 */
record Lanes(ValkeyCommands executor, Connections connections, FanOut fanOut, Limits limits) {

    /** How many connections share the commands. {@link SlotKeys} uses the lanes with higher numbers. */
    static final int LANES = 8;

    /** Returns the keys of a server that the caller has just looked at. */
    SlotKeys keysOf(Seen node) {
        return new SlotKeys(executor, connections, limits.command(), node);
    }

    /** The replies from one connection, or why they are missing. */
    private record Answers(List<Reply> replies, Optional<NoAnswer> failure) {}

    /**
     * Sends all commands.
     *
     * @param node the server, which the caller has just looked at
     * @return one reply for each command, in the same order
     * @throws NoAnswer if a command got no answer. All commands may have been run
     */
    List<Reply> ask(Seen node, List<List<String>> commands) throws NoAnswer {
        boolean room = 2 * connections.size() < limits.connections();
        int lanes = room ? Math.min(LANES, commands.size()) : 1;
        List<Answers> all = fanOut.all(
                IntStream.range(0, lanes).boxed().toList(),
                limits.command().multipliedBy(2),
                lane -> ask(
                        node,
                        lane,
                        commands.subList(commands.size() * lane / lanes, commands.size() * (lane + 1) / lanes)),
                (lane, why) -> new Answers(List.of(), Optional.of(new NoAnswer(Reason.OTHER, why))));
        List<Reply> replies = new ArrayList<>();
        for (Answers answers : all) {
            if (answers.failure().isPresent()) {
                throw answers.failure().get();
            }
            replies.addAll(answers.replies());
        }
        return replies;
    }

    private Answers ask(Seen node, int lane, List<List<String>> commands) {
        try {
            AdminConnection connection = lane == 0 ? node.connection() : connections.to(node.target(), lane);
            Seen there = new Seen(node.target(), connection, node.now());
            return new Answers(executor.ask(there, commands, StandardCharsets.UTF_8), Optional.empty());
        } catch (NoAnswer e) {
            return new Answers(List.of(), Optional.of(e));
        }
    }
}
