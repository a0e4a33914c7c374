package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import com.gomomento.valkey.operator.core.plan.note.BusyServers;
import com.gomomento.valkey.operator.core.plan.note.Downtime;
import com.gomomento.valkey.operator.core.plan.note.Memories;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the operator remembers of a cluster between two steps, in memory only. It may be lost at any time. The operator is then
 * slower or logs more, but decides nothing wrong.
 *
 * @param cluster UID of the ValkeyCluster; empty before the first step
 * @param lastGood the last usable spec
 * @param refusals actions that were refused, by {@link Action#key()}
 * @param pending actions that take a while to show, by {@link Action#key()}, with the time by which each must show
 * @param endings pods that were seen to end or to be deleted, by name; kept while their ValkeyNode exists
 * @param silentSince members that neither answer nor say that they are loading their data; also members whose pods no
 *     kubelet has noticed
 * @param hungSince silent members whose Kubernetes nodes accept connections all the same, and that their replicas have lost, too
 * @param unreachedSince members that are starting and have never answered, though nothing is known to be wrong with them
 * @param missedSince primaries that are gone and that replicas still look for, by node id
 * @param crashes deaths of members soon after their start, by shard
 * @param unsettledSince since when something differs from the spec; empty while nothing does
 * @param moving how slots are shared out among the present number of shards; empty if they are even by number
 * @param directives what servers said to new directives, by member, while that matters
 * @param doubt a new spec that was seen to fail and that no member runs with
 * @param disowned slots that views give to nodes which don't have them
 * @param wordedAt when the status was last written only because its words had changed
 * @param said what was logged since the last heartbeat, by subject
 * @param nextHeartbeat when the next heartbeat is due
 * @param memory what each member used when it last answered
 * @param writes how fast the data of each member changes
 * @param givenUp slots of lost shards that nobody serves again yet. Their loss was told.
 * @param access what servers have told of their users and certificates
 * @param epochFloor the epoch to which primaries are being raised, if they are
 * @param memories what single rules remember. A program that embeds the planner just passes it on.
 */
@RecordBuilder
public record Ledger(
        String cluster,
        Optional<ClusterSpec> lastGood,
        SortedMap<String, Refusal> refusals,
        SortedMap<String, Instant> pending,
        SortedMap<NodeName, End> endings,
        SortedMap<NodeName, Instant> silentSince,
        SortedMap<NodeName, Instant> hungSince,
        SortedMap<NodeName, Instant> unreachedSince,
        SortedMap<NodeId, Instant> missedSince,
        SortedMap<ShardId, Crashes> crashes,
        Optional<Instant> unsettledSince,
        Optional<Moving> moving,
        SortedMap<NodeName, DirectivesAnswer> directives,
        Optional<Doubt> doubt,
        Optional<Disowned> disowned,
        Instant wordedAt,
        SortedMap<String, String> said,
        Instant nextHeartbeat,
        SortedMap<NodeName, MemoryUse> memory,
        SortedMap<NodeName, Writes> writes,
        SlotSet givenUp,
        AccessLedger access,
        Optional<EpochFloor> epochFloor,
        Memories memories)
        implements LedgerBuilder.With {

    /** The ledger of a cluster that was never seen before. Its heartbeats are due at once. */
    public static final Ledger EMPTY = knowing("", Optional.empty());

    /**
     * A heartbeat is due every 30 s. If the next one is further away than this, the clock was set back. A clock that is
     * corrected bit by bit is never that far off.
     */
    private static final Duration SET_BACK = Duration.ofMinutes(1);

    private static final Duration HEARTBEAT = Duration.ofSeconds(30);

    /**
     * Returns what still holds for the cluster with this UID at {@code now}. The ledger of a deleted cluster of the same name is dropped,
     * with its spec and its users. If the clock was set back, no remembered time holds. Otherwise the planner
     * would wait for as long as the clock went back.
     */
    public Ledger of(String uid, Instant now) {
        boolean recreated = !cluster.isEmpty() && !cluster.equals(uid);
        boolean setBack = nextHeartbeat.isAfter(now.plus(SET_BACK));
        return recreated ? knowing(uid, Optional.empty()) : setBack ? knowing(uid, lastGood) : this;
    }

    /** Copies its maps. */
    public Ledger {
        refusals = Check.sortedCopy(refusals);
        pending = Check.sortedCopy(pending);
        endings = Check.sortedCopy(endings);
        silentSince = Check.sortedCopy(silentSince);
        hungSince = Check.sortedCopy(hungSince);
        unreachedSince = Check.sortedCopy(unreachedSince);
        missedSince = Check.sortedCopy(missedSince);
        crashes = Check.sortedCopy(crashes);
        directives = Check.sortedCopy(directives);
        said = Check.sortedCopy(said);
        memory = Check.sortedCopy(memory);
        writes = Check.sortedCopy(writes);
    }

    /** Returns for how many seconds a primary was out of service, if that is over. */
    public Optional<Long> secondsOfDowntime(NodeName primary) {
        return memories.get(Downtime.OF_PRIMARIES, primary).flatMap(Downtime::seconds);
    }

    /** Returns since when scripts have blocked servers, by member. */
    public Map<NodeName, Instant> busySince() {
        return memories.of(BusyServers.SINCE);
    }

    /** True if something waits for a deadline or a next try, so that each step must make a plan. */
    public boolean preventsRest() {
        return !refusals.isEmpty() || !pending.isEmpty() || memories.preventRest();
    }

    /** True if the action of this key was refused, and its next try is not due yet. */
    public boolean holdsBack(String key, Instant now) {
        Refusal refusal = refusals.get(key);
        return refusal != null && refusal.holdsAt(now);
    }

    /** Returns this ledger with the results of the actions of its step. */
    public Ledger withResults(
            Map<String, Refusal> refused, Map<String, Instant> given, Map<NodeName, DirectivesAnswer> answered) {
        return with().refusals(Check.sortedCopy(refused))
                .pending(Check.sortedCopy(given))
                .directives(Check.sortedCopy(answered))
                .build();
    }

    /** Returns this ledger with what servers have just told of their slots. What was known before stays as it was. */
    public Ledger withSlotSizes(int shards, SlotSizes told) {
        return withMoving(Optional.of(moving.filter(known -> known.shards() == shards)
                .map(known -> new Moving(shards, known.slots(), known.sizes().or(told)))
                .orElseGet(() -> new Moving(shards, 0, told))));
    }

    /** Returns a ledger with nothing but the last usable spec. */
    private static Ledger knowing(String cluster, Optional<ClusterSpec> lastGood) {
        return LedgerBuilder.builder()
                .cluster(cluster)
                .lastGood(lastGood)
                .refusals(Collections.emptySortedMap())
                .pending(Collections.emptySortedMap())
                .endings(Collections.emptySortedMap())
                .silentSince(Collections.emptySortedMap())
                .hungSince(Collections.emptySortedMap())
                .unreachedSince(Collections.emptySortedMap())
                .missedSince(Collections.emptySortedMap())
                .crashes(Collections.emptySortedMap())
                .directives(Collections.emptySortedMap())
                .said(Collections.emptySortedMap())
                .memory(Collections.emptySortedMap())
                .writes(Collections.emptySortedMap())
                .wordedAt(Instant.EPOCH)
                .nextHeartbeat(Instant.EPOCH)
                .givenUp(SlotSet.EMPTY)
                .access(AccessLedger.EMPTY)
                .memories(Memories.NONE)
                .build();
    }

    /** Returns this ledger after the heartbeat that was due. A late heartbeat does not delay the next one, unless that is late, too. */
    public Ledger afterHeartbeat(Instant now) {
        Instant next = nextHeartbeat.plus(HEARTBEAT);
        return withNextHeartbeat(next.isAfter(now) ? next : now.plus(HEARTBEAT));
    }

    /**
     * The config epoch that the primaries on the operator's side of a network partition need before they serve again. It is kept only
     * while most primaries are missing, so it never keeps a cluster from resting.
     *
     * @param epoch higher than any that the other side can have reached
     * @param since when the operator began to raise epochs
     */
    public record EpochFloor(long epoch, Instant since) {}

    /**
     * A pod that has ended, or is being deleted.
     *
     * @param podUid UID of the pod
     * @param finished whether its processes have ended for good. Otherwise it was told to end, and its server may still run.
     */
    public record End(String podUid, boolean finished) {}

    /**
     * How slots are shared out among the present number of shards.
     *
     * @param shards how many the spec has
     * @param slots how many had to move in all, as far as is remembered; 0 before any had to
     * @param sizes data in each slot when servers were asked, which is once for each number of shards. They stay as they were: if
     *     slots were weighed again while they move, they would move for ever.
     */
    public record Moving(int shards, int slots, SlotSizes sizes) {}

    /**
     * Tries of one kind that failed in a row, such as the planned failovers of one primary.
     *
     * @param count how many, 1 or more
     * @param noticedAt when the last failure was noticed
     */
    public record Setback(int count, Instant noticedAt) {}

    /**
     * A spec that was seen to fail.
     *
     * @param inputs fingerprint of what the members were made from
     * @param why in Kubernetes' or the server's words
     * @param vain whether members made from the earlier inputs fail, too. Then going back does not help.
     */
    public record Doubt(Fingerprint inputs, String why, boolean vain) {}

    /**
     * Slots that no node has, though some view gives them to a live node. That node says itself that it doesn't have them.
     *
     * @param slots 1 or more
     * @param since when exactly this set of slots was first seen without an owner
     */
    public record Disowned(SlotSet slots, Instant since) {}

    /**
     * What a server said to new directives.
     *
     * @param changes the directives that it was told
     * @param verdict what it did with them
     * @param told how it reports them now, by name, if it took them
     * @param refusal why it did not take them, in its own words
     */
    public record DirectivesAnswer(
            SortedMap<String, String> changes, Verdict verdict, SortedMap<String, String> told, String refusal) {

        private static final List<String> AT_START_ONLY =
                List.of("immutable config", "protected config", "Unknown option");

        /** What a server does with new directives. */
        public enum Verdict {
            /** It runs with them. */
            TAKEN,
            /** It reads one of them only when it starts, and has changed none. */
            AT_START_ONLY,
            /** It can't use one of the values, and has changed none. */
            REFUSED
        }

        /** Copies its map. */
        public DirectivesAnswer {
            changes = Check.sortedCopy(changes);
            told = Check.sortedCopy(told);
        }

        /** Returns the answer of a server that runs with the changes. */
        public static DirectivesAnswer taken(SortedMap<String, String> changes, SortedMap<String, String> told) {
            return new DirectivesAnswer(changes, Verdict.TAKEN, told, "");
        }

        /**
         * Interprets a server's error reply to {@code CONFIG SET}. Empty if the refusal was not about the directives.
         *
         * @param words the error reply
         */
        public static Optional<DirectivesAnswer> refused(SortedMap<String, String> changes, String words) {
            if (AT_START_ONLY.stream().anyMatch(words::contains)) {
                return Optional.of(new DirectivesAnswer(changes, Verdict.AT_START_ONLY, new TreeMap<>(), words));
            }
            return words.contains("CONFIG SET failed")
                    ? Optional.of(new DirectivesAnswer(changes, Verdict.REFUSED, new TreeMap<>(), words))
                    : Optional.empty();
        }
    }

    /**
     * An action that Kubernetes or a server refused.
     *
     * @param reason the error message
     * @param definite true if the action surely had no effect; false if it may have had one
     * @param times how often in a row, 1 or more
     * @param retryAt the action is not tried again before this time
     * @param harm what a move of slots has done to clients
     */
    public record Refusal(String reason, boolean definite, int times, Instant retryAt, Optional<MoveHarm> harm) {
        /** Some refusals are over in a moment, for example if an object of a deleted cluster of the same name is in the way. */
        private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

        /** An API server that goes on refusing does so for a while, for example because of a quota, an admission rule or a missing right. */
        private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

        private static final int DOUBLINGS = 4;

        /** Returns the pause before the next try of an action that was definitely refused so many times in a row. */
        public static Duration pauseAfter(int times) {
            return times > DOUBLINGS ? LONGEST_PAUSE : FIRST_PAUSE.multipliedBy(1L << (times - 1));
        }

        /** Creates the refusal of an action that has done no harm. */
        public Refusal(String reason, boolean definite, int times, Instant retryAt) {
            this(reason, definite, times, retryAt, Optional.empty());
        }

        /** True if the next try is not due yet. */
        public boolean holdsAt(Instant now) {
            return retryAt.isAfter(now);
        }

        /** True if the pauses between the refused tries add up to at least this time. */
        public boolean hasLasted(Duration time) {
            Duration lasted = Duration.ZERO;
            for (int tries = 1; tries < times && lasted.compareTo(time) < 0; tries++) {
                lasted = lasted.plus(pauseAfter(tries));
            }
            return lasted.compareTo(time) >= 0;
        }
    }

    /**
     * Deaths in a shard, each soon after the start of the pod.
     *
     * @param count how many in a row, 1 or more. Members that die in one step count as one.
     * @param lastNode the member that died last
     * @param deadPodUids pods that are counted and still there, so that each death counts once
     * @param lastAt when the last death was noticed
     * @param lastWords how the last one ended, in Kubernetes' and the server's words
     * @param template fingerprint of what the dead pods were made from. Deaths with other inputs don't count.
     */
    public record Crashes(
            int count,
            NodeName lastNode,
            SortedSet<String> deadPodUids,
            Instant lastAt,
            String lastWords,
            Fingerprint template) {
        /** Refuses a count of 0, and copies the set. */
        public Crashes {
            Check.atLeast("count", 1, count);
            deadPodUids = Collections.unmodifiableSortedSet(new TreeSet<>(deadPodUids));
        }
    }

    /**
     * How fast the data of a server changes.
     *
     * @param changes what it had counted at {@code countedAt}
     * @param countedAt when it was asked
     * @param perSecond the average over the second or more before that
     */
    public record Writes(long changes, Instant countedAt, long perSecond) {}

    /** Returns why Kubernetes has lately refused the write with this key, as a clause. */
    public Optional<String> whyRefused(String key) {
        return Optional.ofNullable(refusals.get(key)).map(refusal -> "could not " + key + ": " + refusal.reason());
    }
}
