package com.gomomento.valkey.operator.core.plan.config;

import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.PingPeriod;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.SlowSyncs;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gap: an unplanned full sync, such as after a replica was cut off, could get a server OOM-killed.
 *
 * <p>Action: set the operator's defaults for full syncs at run time, and a backlog that follows the memory. A primary that lacks memory lets its replicas wait until it has more.
 * Full syncs that keep failing wait longer each time.
 *
 * <p>Evidence: what the server reports. Directives that the user has set are left alone.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: S20.
 */
public final class SafeCopiesRule implements Rule.Repair {

    /** Full syncs that keep failing wait from this long to {@link #LONGEST_PAUSE}. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    private static final String WAIT = "repl-diskless-sync-delay";

    /** The delay of a full sync, in seconds, while memory is short. It ends even if no operator lifts it, so that the shard gets its replica. */
    private static final String CLOSED = "60";

    private static final String OPEN = "0";

    /** Valkey's own {@code repl-backlog-size}. */
    private static final long USUAL_BACKLOG = 10 << 20;

    private static final long LARGEST_BACKLOG = 512 << 20;
    private static final long BACKLOGS_IN_MAXMEMORY = 20;

    private static final Pattern OF_REPLICAS = Pattern.compile("(?:replica|slave)\\s(\\d+)");

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.formed()) {
            return;
        }
        for (LiveMember member : situation.live()) {
            member.pod()
                    .filter(pod -> !pod.terminating())
                    .map(pod -> change(member, pod, situation))
                    .filter(change -> !change.isEmpty())
                    .ifPresent(change -> draft.act(new ValkeyAction.SetDirectives(member.name(), member.id(), change)));
        }
    }

    private static SortedMap<String, String> change(LiveMember member, PodView pod, Situation situation) {
        SortedMap<String, String> told = member.report().directives();
        SortedMap<String, String> wanted = new TreeMap<>(ServerConfig.COPY_DEFAULTS);
        wanted.put(WAIT, delay(member, told, situation));
        // The pods of earlier releases have started without it.
        wanted.put(ServerConfig.PING_PERIOD, Long.toString(PingPeriod.DEFAULT_SECONDS));
        buffer(member, told, situation).ifPresent(limit -> wanted.put(ServerConfig.BUFFER_LIMIT, limit));
        backlog(member, told, situation).ifPresent(bytes -> wanted.put(ServerConfig.BACKLOG, Long.toString(bytes)));

        // A server that does not report a directive does not know it.
        wanted.entrySet()
                .removeIf(entry ->
                        !told.containsKey(entry.getKey()) || entry.getValue().equals(told.get(entry.getKey())));
        wanted.keySet().removeAll(situation.usersDirectives(pod));
        return wanted;
    }

    /**
     * Returns how much may wait for each replica. While the server has more memory for a copy, more may wait. Otherwise the replica would
     * be dropped before it has caught up, and copy everything again.
     */
    private static Optional<String> buffer(LiveMember member, SortedMap<String, String> told, Situation situation) {
        long maxmemory = member.report().memory().maxBytes();
        OptionalLong limit = FullSyncMemory.limit(member);
        Optional<Resources> made = ShardMemory.limits(member, situation).map(PodLimits::resources);
        if (maxmemory == 0 || limit.isEmpty() || made.isEmpty()) {
            return Optional.empty();
        }
        long left = limit.getAsLong() > made.get().memoryBytes()
                ? limit.getAsLong() - maxmemory
                : ServerConfig.leftByData(made.get(), maxmemory);
        String present = told.getOrDefault(ServerConfig.BUFFER_LIMIT, "");
        return ServerConfig.replicaBuffer(situation.spec().server().directives(), left)
                .filter(wanted -> !wanted.equals(present) && !amount(wanted).equals(amount(present)));
    }

    /** Returns the size of the backlog. It counts as data, so a shard that may not evict keys gives it up before it would refuse writes. */
    private static Optional<Long> backlog(Member member, SortedMap<String, String> told, Situation situation) {
        Optional<LiveMember> owner = situation.shardOf(member).owner();
        if (owner.isEmpty() || situation.isSetByUser(ServerConfig.BACKLOG, member)) {
            return Optional.empty();
        }
        NodeReport.MemoryUse memory = owner.get().report().memory();
        boolean small = Long.toString(USUAL_BACKLOG).equals(told.get(ServerConfig.BACKLOG));
        long share = memory.maxBytes() / BACKLOGS_IN_MAXMEMORY;
        // The two thresholds are further apart than the backlog is large, so that its own size does not switch it.
        boolean crowded = !MemoryFit.evicts(situation.spec().resolved())
                && memory.usedBytes() > memory.maxBytes() - (small ? 3 : 1) * share;
        return Optional.of(
                crowded || Filling.of(situation).isPresent()
                        ? USUAL_BACKLOG
                        : Math.clamp(share, USUAL_BACKLOG, LARGEST_BACKLOG));
    }

    /** Returns the first number that stands for replicas in a buffer limit. Servers list all kinds of clients. */
    private static String amount(String limits) {
        Matcher replicas = OF_REPLICAS.matcher(limits);
        return replicas.find() ? replicas.group(1) : "";
    }

    /** Returns {@code repl-diskless-sync-delay}. A delay for lack of memory is lifted only with memory to spare, or if a replica is waiting. */
    private static String delay(LiveMember member, SortedMap<String, String> told, Situation situation) {
        // A deleted replica asks for its copy until its server has ended.
        if (!member.ownsSlots()
                || situation.shardOf(member).members().stream().allMatch(mate -> mate.is(member) || mate.ended())) {
            return OPEN;
        }
        long pause = SlowSyncs.overruns(member, situation)
                .map(times -> Backoff.after(times, FIRST_PAUSE, LONGEST_PAUSE).toSeconds())
                .orElse(0L);
        if (FullSyncMemory.isLacking(member, situation)) {
            return pause > Long.parseLong(CLOSED) ? Long.toString(pause) : CLOSED;
        }
        if (pause > 0) {
            return Long.toString(pause);
        }
        boolean tight = CLOSED.equals(told.get(WAIT)) && !FullSyncMemory.isAmple(member, situation);
        return tight && !FullSyncMemory.isCopied(member, situation) ? CLOSED : OPEN;
    }
}
