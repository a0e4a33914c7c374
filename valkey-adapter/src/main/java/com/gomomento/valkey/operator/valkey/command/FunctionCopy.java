package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.plan.KeySize;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.ClaimSlots;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Copies the cluster's functions to a node before it gets slots. Each primary has its own copy, and clients
 * load functions on all of them. A slot migration doesn't copy them. Without this, calls would fail for every key that
 * has moved.
 */
record FunctionCopy(ValkeyCommands executor) {

    /** The size of a dump without functions: only its version and checksum. */
    private static final int EMPTY_DUMP_BYTES = 10;

    private static final String MIN_REPLICAS = "min-replicas-to-write";

    /**
     * Copies the functions from any primary with slots, if the claiming node has none yet. So a lost shard comes back
     * without its data but with its functions. If the copy fails, the slots are claimed anyway, because nobody serves
     * them.
     */
    void before(ClaimSlots action, Target claimant, SortedMap<NodeName, Target> targets) {
        if (!(executor.look(claimant) instanceof Seen newcomer)
                || !newcomer.now().id().equals(action.nodeId())
                || !newcomer.now().self().slots().isEmpty()) {
            return;
        }
        Set<Optional<String>> owners = newcomer.now().view().all().stream()
                .filter(line -> line.health() == Health.OK && !line.slots().isEmpty())
                .map(MemberBelief::ip)
                .collect(Collectors.toSet());
        targets.values().stream()
                .filter(target -> owners.contains(Optional.of(target.ip())))
                .map(executor::look)
                .filter(Seen.class::isInstance)
                .findFirst()
                .ifPresent(owner -> copy((Seen) owner, newcomer));
    }

    /**
     * Gives the target all libraries of the source.
     *
     * @return why slots can't move to the target; empty if they can
     */
    Optional<String> copy(Seen source, Seen target) {
        try {
            if (target.now().self().slots().isEmpty()) {
                restore(source, target);
                return Optional.empty();
            }
            return complete(source, target);
        } catch (NoAnswer e) {
            return Optional.of("the cluster's functions can't be copied: " + e.sentence());
        } catch (SlotMove.Stopped e) {
            return Optional.of("the cluster's functions can't be copied, because " + e.sentence());
        }
    }

    /** A target without slots serves nobody, so its own libraries may be replaced. */
    private void restore(Seen source, Seen target) throws NoAnswer, SlotMove.Stopped {
        String dump = SlotMove.text(ask(source, List.of("FUNCTION", "DUMP")));
        if (dump.length() > EMPTY_DUMP_BYTES) {
            writeWithoutReplicas(target, List.of("FUNCTION", "RESTORE", dump, "REPLACE"));
        }
    }

    /**
     * The new primary of a lost shard has no replica yet. It has no slots either, so no client can write a key meanwhile.
     * If the connection breaks half way, the planner sets the directive back.
     */
    private void writeWithoutReplicas(Seen target, List<String> write) throws NoAnswer, SlotMove.Stopped {
        Reply reply = executor.ask(target, List.of(write), SlotKeys.BYTES).getFirst();
        if (reply instanceof Reply.Refusal(String words) && words.startsWith("NOREPLICAS")) {
            String least = SlotMove.text(
                    items(ask(target, List.of("CONFIG", "GET", MIN_REPLICAS))).getLast());
            // With 0, another operator has just lifted the limit, and sets it back.
            if (!least.equals("0")) {
                reply = executor.ask(
                                target,
                                List.of(
                                        List.of("CONFIG", "SET", MIN_REPLICAS, "0"),
                                        write,
                                        List.of("CONFIG", "SET", MIN_REPLICAS, least)),
                                SlotKeys.BYTES)
                        .get(1);
            }
        }
        accepted(target, reply);
    }

    /** A target with slots keeps its libraries, because its clients call them. It gets only the libraries that it lacks. */
    private Optional<String> complete(Seen source, Seen target) throws NoAnswer, SlotMove.Stopped {
        SortedMap<String, String> needed = libraries(source);
        SortedMap<String, String> there = needed.isEmpty() ? needed : libraries(target);
        for (Map.Entry<String, String> library : needed.entrySet()) {
            String code = there.get(library.getKey());
            if (code == null) {
                ask(target, List.of("FUNCTION", "LOAD", library.getValue()));
            } else if (!code.equals(library.getValue())) {
                return Optional.of("the function library " + KeySize.printable(library.getKey()) + " has other code on "
                        + source.target().name() + " than on " + target.target().name()
                        + "; load the same code on all primaries");
            }
        }
        return Optional.empty();
    }

    /** Returns the code of each library, by name. */
    private SortedMap<String, String> libraries(Seen server) throws NoAnswer, SlotMove.Stopped {
        SortedMap<String, String> libraries = new TreeMap<>();
        for (Reply library : items(ask(server, List.of("FUNCTION", "LIST", "WITHCODE")))) {
            libraries.put(field(library, "library_name"), field(library, "library_code"));
        }
        return libraries;
    }

    private static String field(Reply map, String name) throws SlotMove.Stopped {
        List<Reply> items = items(map);
        for (int i = 0; i + 1 < items.size(); i += 2) {
            if (items.get(i).equals(new Reply.Text(name))) {
                return SlotMove.text(items.get(i + 1));
            }
        }
        throw new SlotMove.Stopped("FUNCTION LIST has an entry without " + name);
    }

    private static List<Reply> items(Reply reply) throws SlotMove.Stopped {
        if (reply instanceof Reply.Items(List<Reply> items)) {
            return items;
        }
        throw new SlotMove.Stopped("a reply is no array");
    }

    /** A missing ACL permission stops the move like any other refusal. The operator gives its user that permission within seconds. */
    private Reply ask(Seen server, List<String> command) throws NoAnswer, SlotMove.Stopped {
        return accepted(
                server, executor.ask(server, List.of(command), SlotKeys.BYTES).getFirst());
    }

    private static Reply accepted(Seen server, Reply reply) throws SlotMove.Stopped {
        if (reply instanceof Reply.Refusal(String words)) {
            throw new SlotMove.Stopped(server.target().name() + " answered: " + words);
        }
        return reply;
    }
}
