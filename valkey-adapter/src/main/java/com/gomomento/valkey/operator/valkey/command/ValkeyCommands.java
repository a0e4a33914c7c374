package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.ClaimSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.CloseSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Forget;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ActionResult.AlreadyDone;
import com.gomomento.valkey.operator.core.port.ActionResult.Applied;
import com.gomomento.valkey.operator.core.port.ActionResult.Rejected;
import com.gomomento.valkey.operator.core.port.ActionResult.Told;
import com.gomomento.valkey.operator.core.port.ActionResult.Unknown;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.read.MalformedReply;
import com.gomomento.valkey.operator.valkey.read.NodesTable;
import com.gomomento.valkey.operator.valkey.read.ReportReader;
import com.gomomento.valkey.operator.valkey.wire.AdminConnection;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs one action on one connection: reads the node's state, checks the guard, then sends the command.
 *
 * <p>Valkey has no compare-and-set, so the state can change between the check and the command. Each command is
 * therefore sent together with {@code CLUSTER MYID}. If another node answers, the result is {@code Unknown}.
 *
 * <p>If the first read gets no answer, nothing was changed and the result is {@code Rejected}. If the command gets
 * none, it is {@code Unknown}.
 */
public final class ValkeyCommands {

    private static final List<String> MYID = List.of("CLUSTER", "MYID");

    private final Connections connections;
    private final ClusterMeet introduction;
    private final SlotMoveStarter slots;
    private final FunctionCopy functions;
    private final Limits limits;

    public ValkeyCommands(Connections connections, FanOut fanOut, Limits limits) {
        this.connections = connections;
        this.limits = limits;
        this.introduction = new ClusterMeet(this, fanOut, limits);
        this.functions = new FunctionCopy(this);
        this.slots = new SlotMoveStarter(this, new Lanes(this, connections, fanOut, limits), functions, this::newLock);
    }

    /** The state of a node before it is changed. */
    sealed interface Look {}

    /** The node answered. */
    record Seen(Target target, AdminConnection connection, Reachable now) implements Look {}

    /** The node could not be asked. */
    record Unseen(String reason) implements Look {}

    public ActionResult run(SortedMap<NodeName, Target> targets, ValkeyAction action) {
        Target target = targets.get(action.node());
        if (target == null) {
            return new Rejected("no address of " + action.node() + " is known");
        }
        if (action instanceof ClaimSlots claim) {
            // Copying functions takes a while, so do it first. Otherwise the guard would check an outdated state.
            functions.before(claim, target, targets);
        }
        return guarded(target, action, seen -> perform(targets, seen, action));
    }

    /** Runs the deletion of a pod while its server is locked against moves of slots. */
    public ActionResult withoutMoves(Target server, Supplier<ActionResult> deletion) {
        return switch (look(server)) {
            case Unseen unseen -> new Rejected(server.name() + ": " + unseen.reason());
            case Seen seen -> withoutMoves(seen, deletion);
        };
    }

    private ActionResult withoutMoves(Seen server, Supplier<ActionResult> deletion) {
        try (MoveLock lock = newLock()) {
            lock.take(server);
            ActionResult result = deletion.get();
            if (result.perhapsApplied()) {
                // The server runs on until its kubelet hears of the deletion.
                lock.keep();
            }
            return result;
        } catch (NoAnswer e) {
            return new Rejected("the check before the deletion failed: " + e.sentence());
        } catch (SlotMove.Stopped e) {
            return new Rejected("the check before the deletion failed: " + e.sentence());
        }
    }

    private MoveLock newLock() {
        return new MoveLock(this, connections, limits.command());
    }

    /** Makes a replica start an election at once. */
    public ActionResult elect(Target replica, Failover takeover) {
        return guarded(replica, takeover, seen -> tell(seen, List.of("CLUSTER", "FAILOVER", "FORCE")));
    }

    /** Looks at a node, and runs the command if its guard allows it. */
    ActionResult guarded(Target target, ValkeyAction action, Function<Seen, ActionResult> command) {
        // The guard of a takeover must know whether a ping is overdue.
        return switch (look(target, action instanceof Failover ? Set.of(ServerConfig.PING_PERIOD) : Set.of())) {
            case Unseen unseen -> new Rejected(action.node() + ": " + unseen.reason());
            case Seen seen ->
                switch (Guards.check(action, seen.now())) {
                    case Guards.No no -> new Rejected(no.reason());
                    case Guards.Done done -> new AlreadyDone();
                    case Guards.Go go -> command.apply(seen);
                };
        };
    }

    private ActionResult perform(SortedMap<NodeName, Target> targets, Seen seen, ValkeyAction action) {
        return switch (action) {
            case ValkeyAction.Meet meet -> introduction.run(seen, targets, meet);
            case ValkeyAction.ClaimSlots claim -> claim(seen, claim);
            case ValkeyAction.Replicate replicate ->
                tell(seen, List.of("CLUSTER", "REPLICATE", replicate.primary().value()));
            case ValkeyAction.Forget forget -> forget(seen, forget);
            case ValkeyAction.Failover failover -> tell(seen, failover(failover.mode()));
            case ValkeyAction.MoveSlots move -> slots.run(seen, targets, move);
            case ValkeyAction.CloseSlots close -> close(seen, close);
            case ValkeyAction.SetDirectives set -> HostLookup.objection(set).orElseGet(() -> setDirectives(seen, set));
            case ValkeyAction.BumpEpoch ignored -> tell(seen, List.of("CLUSTER", "BUMPEPOCH"));
        };
    }

    /** Asks a server the same questions as an observation. */
    Look look(Target target) {
        return look(target, Set.of());
    }

    private Look look(Target target, Set<String> directives) {
        try {
            AdminConnection connection = connections.to(target);
            List<Reply> replies = ReportReader.ask(connection, directives, limits.observe());
            return switch (ReportReader.read(replies, new NodesTable.Known())) {
                case Reachable now -> new Seen(target, connection, now);
                case Unreachable silent -> new Unseen(silent.detail());
                case NodeReport.NotAsked never -> throw new IllegalStateException("it was asked");
            };
        } catch (NoAnswer e) {
            return new Unseen("the check before the command failed: " + e.sentence());
        }
    }

    private ActionResult tell(Seen seen, List<String> command) {
        return tellAll(seen, List.of(command)).getFirst();
    }

    /**
     * Sends commands in one round trip to a node that has been looked at.
     *
     * @return one result for each command
     */
    List<ActionResult> tellAll(Seen seen, List<List<String>> commands) {
        try {
            return ask(seen, commands, StandardCharsets.UTF_8).stream()
                    .map(ValkeyCommands::result)
                    .toList();
        } catch (NoAnswer e) {
            return Collections.nCopies(commands.size(), new Unknown(e.sentence()));
        }
    }

    /**
     * Sends commands in one round trip to a node that has been looked at.
     *
     * @param charset of the commands and the replies
     * @return one reply for each command
     * @throws NoAnswer if no answer came or another node answered. The commands may have been run
     */
    List<Reply> ask(Seen seen, List<List<String>> commands, Charset charset) throws NoAnswer {
        return ask(seen, commands, charset, limits.command());
    }

    /** Like {@link #ask(Seen, List, Charset)}, for commands that have a time limit of their own. */
    List<Reply> ask(Seen seen, List<List<String>> commands, Charset charset, Duration limit) throws NoAnswer {
        List<List<String>> all = new ArrayList<>(List.of(MYID));
        all.addAll(commands);
        List<Reply> replies = seen.connection().ask(all, limit, charset);
        NodeId expected = seen.now().id();
        if (!replies.getFirst().equals(new Reply.Text(expected.value()))) {
            throw new NoAnswer(Unreachable.Reason.OTHER, "another node answered instead of " + expected);
        }
        return replies.subList(1, replies.size());
    }

    private static ActionResult result(Reply reply) {
        return reply instanceof Reply.Refusal(String words) ? new Rejected(words) : new Applied();
    }

    private ActionResult claim(Seen seen, ClaimSlots action) {
        SlotSet missing = action.slots().minus(seen.now().self().slots());
        return switch (separateEpoch(seen, action)) {
            case Applied _, AlreadyDone _ -> addSlots(seen, action, missing);
            case Told told -> throw new IllegalStateException("setting an epoch returns no directives");
            case Rejected rejected -> rejected;
            case Unknown unknown -> unknown;
        };
    }

    /**
     * Gives the node a config epoch of its own (invariant S11). A node that knows no other accepts any epoch, but only
     * once. Later, only the server itself can find a free one.
     */
    private ActionResult separateEpoch(Seen seen, ClaimSlots action) {
        if (seen.now().view().size() > 1) {
            return tell(seen, List.of("CLUSTER", "BUMPEPOCH"));
        }
        if (seen.now().self().epoch().value() != 0) {
            return new AlreadyDone();
        }
        String epoch = Long.toString(action.epoch().value());
        return tell(seen, List.of("CLUSTER", "SET-CONFIG-EPOCH", epoch));
    }

    /**
     * Adds the slots. A server refuses a slot that it believes another node has. Slots whose owner no longer exists are
     * therefore first removed from its view.
     */
    private ActionResult addSlots(Seen seen, ClaimSlots action, SlotSet missing) {
        SlotSet disowned = missing.and(action.disowned()).and(seen.now().view().slots());
        List<String> add = withRanges(missing, "ADDSLOTSRANGE");
        return disowned.isEmpty()
                ? tell(seen, add)
                : tellAll(seen, List.of(withRanges(disowned, "DELSLOTSRANGE"), add))
                        .getLast();
    }

    /** Returns a {@code CLUSTER} command that ends with the first and last slot of each range. */
    private static List<String> withRanges(SlotSet slots, String... subcommand) {
        List<String> command = new ArrayList<>(List.of("CLUSTER"));
        command.addAll(List.of(subcommand));
        for (SlotRange range : slots.ranges()) {
            command.add(Integer.toString(range.first()));
            command.add(Integer.toString(range.last()));
        }
        return command;
    }

    private ActionResult forget(Seen seen, Forget action) {
        ActionResult result =
                tell(seen, List.of("CLUSTER", "FORGET", action.forgotten().value()));
        return result instanceof Rejected rejected && rejected.reason().contains("Unknown node")
                ? new AlreadyDone()
                : result;
    }

    private static List<String> failover(Failover.Mode mode) {
        return switch (mode) {
            case GRACEFUL, SPREAD -> List.of("CLUSTER", "FAILOVER");
            case TAKEOVER -> List.of("CLUSTER", "FAILOVER", "TAKEOVER");
        };
    }

    /** Starts an atomic migration on its source. */
    ActionResult migrate(Seen source, MoveSlots action) {
        List<String> command = withRanges(action.slots(), "MIGRATESLOTS", "SLOTSRANGE");
        command.addAll(List.of("NODE", action.target().nodeId().value()));
        return tell(source, command);
    }

    private ActionResult setDirectives(Seen seen, ValkeyAction.SetDirectives action) {
        try {
            return told(ask(seen, setAndGet(action.changes()), StandardCharsets.UTF_8));
        } catch (NoAnswer e) {
            return new Unknown(e.sentence());
        }
    }

    /** Sets directives and reads them back in the same round trip, so that no other client can change them in between. */
    static List<List<String>> setAndGet(SortedMap<String, String> directives) {
        return List.of(ReportReader.configSet(directives), ReportReader.configGet(directives.keySet()));
    }

    /** Reads the replies to {@link #setAndGet}. */
    static ActionResult told(List<Reply> replies) {
        try {
            return replies.getFirst() instanceof Reply.Refusal(String words)
                    ? new Rejected(words)
                    : new Told(ReportReader.directives(replies.getLast()));
        } catch (MalformedReply e) {
            return new Unknown(e.sentence());
        }
    }

    private ActionResult close(Seen seen, CloseSlots action) {
        List<List<String>> commands = action.closable(seen.now().self().openSlots()).stream()
                .map(slot -> List.of("CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE"))
                .toList();
        return tellAll(seen, commands).stream()
                .filter(result -> !(result instanceof Applied))
                .findFirst()
                .orElse(new Applied());
    }
}
