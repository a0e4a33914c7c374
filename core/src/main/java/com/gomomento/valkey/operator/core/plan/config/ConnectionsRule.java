package com.gomomento.valkey.operator.core.plan.config;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gap: a server would accept more connections than its memory holds. Or clients hold all its connections, and a replica, a mover or
 * another server needs one.
 *
 * <p>Action: set {@code maxclients} by the pod's memory, and tell the user when it is reached. While the operator has work to do, raise it in
 * steps. If clients take that room, too, let the server close idle connections.
 *
 * <p>Evidence: what the server reports over the connection that the operator has kept open.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: L1.
 */
public final class ConnectionsRule implements Rule.Repair {

    /** With fewer free connections than this, a server gets four times as many. */
    private static final long SPARE = 16;

    /** A leak may take the room again at any moment. */
    private static final Duration POLL = Duration.ofSeconds(1);

    @Override
    public void apply(Situation situation, Draft draft) {
        boolean working = !draft.reasons().isEmpty()
                || situation.cluster().kubernetes().backups().backups().stream().anyMatch(Backup::isUnfinished);
        List<String> sentences = new ArrayList<>();
        for (LiveMember member : situation.live()) {
            usual(member, situation).ifPresent(usual -> {
                if (connections(member) >= usual) {
                    sentences.add(
                            "pod " + member.name() + " has reached maxclients, " + usual
                                    + ", and refuses new connections; find the client that leaks them with CLIENT LIST, or raise maxclients and resources.memory");
                }
                boolean needsRoom = working && connections(member) + SPARE > usual;
                // The change that is in doubt may itself wait for a replica that can't connect.
                if (needsRoom || !isChanging(ClientLimits.CONNECTIONS, member, situation)) {
                    keep(member, usual, needsRoom, situation, draft);
                }
            });
        }
        sentences.stream().findFirst().ifPresent(draft::advise);
    }

    private static long connections(LiveMember member) {
        return member.report().load().details().clients().connections();
    }

    /** Returns a server's {@code maxclients} while it needs no room; empty if that is unknown, or has just changed. */
    private static Optional<Long> usual(LiveMember member, Situation situation) {
        if (!member.report().directives().containsKey(ClientLimits.CONNECTIONS) || member.outlivesPod()) {
            return Optional.empty();
        }
        if (situation.isSetByUser(ClientLimits.CONNECTIONS, member)) {
            return ofUser(ClientLimits.CONNECTIONS, member, situation)
                    .filter(text -> Check.isDigits(text, 10))
                    .filter(text -> !isChanging(ClientLimits.CONNECTIONS, member, situation) || stillHas(text, member))
                    .map(Long::parseLong);
        }
        return ShardMemory.limits(member, situation)
                .map(limits -> ClientLimits.connections(
                        limits.resources().memoryBytes(), situation.spec().tls().isPresent()));
    }

    private static Optional<String> ofUser(String name, Member member, Situation situation) {
        return situation
                .inputs()
                .directives()
                .written(member)
                .map(written -> written.values().get(name))
                .map(Spelling::forCommand);
    }

    private static boolean isChanging(String name, Member member, Situation situation) {
        return situation
                .inputs()
                .directives()
                .written(member)
                .filter(written -> written.doubtful().contains(name))
                .isPresent();
    }

    private static boolean stillHas(String usual, LiveMember member) {
        String present = member.report().directives().getOrDefault(ClientLimits.CONNECTIONS, "");
        return present.equals(usual) || ClientLimits.makesRoom(ClientLimits.CONNECTIONS, usual, present);
    }

    private static void keep(LiveMember member, long usual, boolean needsRoom, Situation situation, Draft draft) {
        SortedMap<String, String> told = member.report().directives();
        String present = told.getOrDefault(ClientLimits.CONNECTIONS, "");
        long most = ClientLimits.mostConnections(usual);
        long wanted = usual;
        if (needsRoom) {
            boolean hasRoom = ClientLimits.makesRoom(ClientLimits.CONNECTIONS, Long.toString(usual), present)
                    && connections(member) + SPARE <= Long.parseLong(present);
            wanted = hasRoom ? Long.parseLong(present) : Math.min(most, connections(member) + 4 * SPARE);
            draft.wakeWithin(POLL);
        }
        SortedMap<String, String> change = new TreeMap<>(Map.of(ClientLimits.CONNECTIONS, Long.toString(wanted)));
        if (needsRoom && connections(member) + SPARE > most) {
            change.put(ClientLimits.IDLE, ClientLimits.IDLE_WHILE_FULL);
        } else if (ClientLimits.IDLE_WHILE_FULL.equals(told.get(ClientLimits.IDLE))
                && !isChanging(ClientLimits.IDLE, member, situation)) {
            (situation.isSetByUser(ClientLimits.IDLE, member)
                            ? ofUser(ClientLimits.IDLE, member, situation)
                            : Optional.of("0"))
                    .ifPresent(seconds -> change.put(ClientLimits.IDLE, seconds));
        }
        change.entrySet().removeIf(entry -> entry.getValue().equals(told.get(entry.getKey())));
        if (!change.isEmpty()) {
            draft.act(new ValkeyAction.SetDirectives(member.name(), member.id(), change));
        }
    }
}
