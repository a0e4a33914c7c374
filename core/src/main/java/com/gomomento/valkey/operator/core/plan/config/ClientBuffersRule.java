package com.gomomento.valkey.operator.core.plan.config;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gap: a client that asks for much and reads little could get a server OOM-killed.
 *
 * <p>Action: set the {@link ClientLimits} for buffers that fit the server's {@code maxmemory}, and the room beside its data. Tell the user if the server has closed clients.
 *
 * <p>Evidence: what the server reports. Directives that the user has set are left alone.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: L1.
 */
public final class ClientBuffersRule implements Rule.Repair {

    /** The servers that have closed connections for their buffers. */
    public static final Memory<NodeName, Closed> CLOSED = Memory.allowingRest("closed-clients");

    private static final Duration TOLD_FOR = Duration.ofHours(1);

    /** Valkey's own hard limit for a subscriber. Its soft limit stays as it is. */
    private static final long SUBSCRIBER_BYTES = 32 << 20;

    private static final Pattern OF_KIND = Pattern.compile("(normal|pubsub) (\\d+) (\\d+ \\d+)");

    /** How many connections a server has closed, and when that number last rose. */
    public record Closed(long count, Instant noticedAt) {}

    @Override
    public void apply(Situation situation, Draft draft) {
        for (LiveMember member : situation.live()) {
            ShardMemory.limits(member, situation)
                    .filter(limits -> limits.maxmemory() != Long.MAX_VALUE && !member.outlivesPod())
                    .map(limits -> change(member, limits, situation))
                    .filter(change -> !change.isEmpty())
                    .ifPresent(change -> draft.act(new ValkeyAction.SetDirectives(member.name(), member.id(), change)));
        }
        closed(situation).entrySet().stream()
                .filter(server -> situation.isRecent(server.getValue().noticedAt(), TOLD_FOR))
                .findFirst()
                .ifPresent(
                        server -> draft.advise(
                                "pod " + server.getKey()
                                        + " has closed connections within the last hour, because their buffers were too large, and its log names them;"
                                        + " let that client read its replies, or send and ask for less at once, or raise resources.memory"));
    }

    private static SortedMap<String, String> change(LiveMember member, PodLimits limits, Situation situation) {
        SortedMap<String, String> told = member.report().directives();
        long maxmemory = limits.maxmemory();
        long all = allBuffers(member.report(), limits);
        // No client reaches a shard that is being filled, and its data may have longer strings.
        boolean filled = Filling.of(situation)
                .filter(fill -> fill.closes(member.shard()))
                .isPresent();
        long longest = filled
                ? ClientLimits.USUAL_STRING_BYTES
                : Math.min(ClientLimits.allBuffers(maxmemory), ClientLimits.USUAL_STRING_BYTES);

        SortedMap<String, String> wanted = new TreeMap<>(Map.of(
                ClientLimits.ALL_BUFFERS, Long.toString(all), ClientLimits.LONGEST_STRING, Long.toString(longest)));
        wanted.put(ClientLimits.BUS_BUFFER, Long.toString(ClientLimits.messageBuffer(maxmemory)));
        ClientLimits.UNCOUNTED_REPLIES.forEach(name -> wanted.put(name, "0"));
        // A server that does not report a directive does not know it.
        wanted.entrySet()
                .removeIf(entry -> entry.getValue().equals(told.getOrDefault(entry.getKey(), entry.getValue())));
        wanted.keySet().removeIf(name -> situation.isSetByUser(name, member));

        String kinds =
                outputBuffers(told.getOrDefault(ServerConfig.BUFFER_LIMIT, ""), maxmemory, all, member, situation);
        if (!kinds.isEmpty()) {
            wanted.put(ServerConfig.BUFFER_LIMIT, kinds);
        }
        return wanted;
    }

    /** A new limit allows for a tenth of {@code maxmemory} of growth. It stays until the data has grown or shrunk by that much. */
    private static long allBuffers(NodeReport.Reachable server, PodLimits limits) {
        LongUnaryOperator afterGrowth = tenths -> ClientLimits.buffersBeside(
                server.memory().usedBytes() + tenths * (limits.maxmemory() / 10),
                limits.maxmemory(),
                limits.own().memoryBytes());
        return MemorySize.parseBytes(server.directives().getOrDefault(ClientLimits.ALL_BUFFERS, ""))
                .filter(present -> present <= afterGrowth.applyAsLong(0) && present >= afterGrowth.applyAsLong(2))
                .orElseGet(() -> afterGrowth.applyAsLong(1));
    }

    /** Returns the limits that have to change. The directive has one for each kind of client, and a user may have set only some. */
    private static String outputBuffers(String told, long maxmemory, long all, Member member, Situation situation) {
        String users = Stream.concat(
                        Stream.of(situation.spec().server().directives()),
                        situation.inputs().directives().written(member).map(Directives::values).stream())
                .map(directives ->
                        directives.getOrDefault(ServerConfig.BUFFER_LIMIT, "").toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" "));
        List<String> changes = new ArrayList<>();
        for (Matcher limit = OF_KIND.matcher(told); limit.find(); ) {
            String kind = limit.group(1);
            String hard = Long.toString(
                    kind.equals("pubsub")
                            ? Math.min(ClientLimits.messageBuffer(maxmemory), SUBSCRIBER_BYTES)
                            : Math.min(ClientLimits.oneBuffer(maxmemory), all));
            if (!users.contains(kind) && !hard.equals(limit.group(2))) {
                changes.add(String.join(" ", kind, hard, limit.group(3)));
            }
        }
        return String.join(" ", changes);
    }

    /** Returns the entries of {@link #CLOSED} for the next step. */
    public static Map<NodeName, Closed> closed(Situation situation) {
        Map<NodeName, Closed> next = new TreeMap<>(situation.recall(CLOSED));
        next.keySet().retainAll(situation.members().keySet());
        for (LiveMember member : situation.live()) {
            long count = member.report().load().details().clients().closedForBuffers();
            if (count
                    != next.getOrDefault(member.name(), new Closed(0, Instant.EPOCH))
                            .count()) {
                // An operator that has just started can't know how old the count is.
                boolean risen = count > 0 && situation.ledger().memory().containsKey(member.name());
                next.put(member.name(), new Closed(count, risen ? situation.now() : Instant.EPOCH));
            }
        }
        return next;
    }
}
