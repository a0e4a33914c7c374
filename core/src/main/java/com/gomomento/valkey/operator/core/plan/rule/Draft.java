package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.AdmissionRefusal;
import com.gomomento.valkey.operator.core.plan.Explanation;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A plan that is being made. Rules add actions and reasons to it, and leave notes for later rules. Each note says who writes it and who
 * reads it, because the writer must come first in {@code Rules.GROUPS}. Not shared between threads.
 */
public final class Draft {

    private static final Duration NOTICE_POLL = Duration.ofMillis(200);

    private final ClusterKey cluster;
    private final Ledger ledger;
    private final Instant now;
    private final List<Action> actions = new ArrayList<>();
    private final SortedSet<Reason> reasons = new TreeSet<>();
    private final Map<Reason, Rank> progress = new LinkedHashMap<>();
    private final List<Journal.Entry> events = new ArrayList<>();
    private final SortedMap<String, String> said;
    private final Set<NodeName> deletedRecords = new HashSet<>();
    private final List<String> advice = new ArrayList<>();
    private final Set<String> lastResorts = new HashSet<>();
    private final Set<NodeName> copySources = new HashSet<>();
    private final Set<NodeName> keptEmpty = new HashSet<>();
    private final Attribution attribution = new Attribution("Planner");
    private final FillDraft fill = new FillDraft();
    private final LossDraft losses = new LossDraft();
    private final VolumeDraft volumes = new VolumeDraft();
    private final ReshardingDraft resharding = new ReshardingDraft();
    private boolean disrupts;
    private String disruption = "the previous failover";
    private Instant wakeAt;

    /** Where a reason of the kind {@code PROGRESS} stands in the status message. */
    public enum Rank {
        /** What is being done and how far it is, such as a rolling update. It comes first. */
        OPERATION,
        /** What happens to one pod or shard. The rules tell these in the order in which they depend on each other. */
        STEP,
        /** A reason that holds during almost every change. It is shown only if there is no {@code STEP}. */
        ASIDE
    }

    public Draft(ClusterKey cluster, Ledger ledger, Instant now, Duration atMost) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.now = now;
        this.said = new TreeMap<>(ledger.said());
        this.wakeAt = now.plus(atMost);
    }

    /**
     * Adds an action. An action that was refused lately waits for its retry, and the reason is reported. An action that was given
     * and takes a while to show is not given again before that.
     */
    public void act(Action action) {
        Optional<NodeName> unready = receiver(action).filter(keptEmpty::contains);
        if (unready.isPresent()) {
            because(
                    Reason.Kind.PROGRESS,
                    "pod " + unready.get() + " gets slots once its maxmemory fits its memory limit");
            return;
        }
        Instant shows = ledger.pending().get(action.key());
        if (shows != null && shows.isAfter(now)) {
            waitUntil("the last try to " + action.key() + " shows");
            wakeBy(shows);
            return;
        }
        Ledger.Refusal refusal = ledger.refusals().get(action.key());
        if (refusal != null) {
            // RollRule replaces an unwritable pod, or else BookkeepingRule reports it.
            if (!AdmissionRefusal.is(refusal.reason())) {
                because(Reason.Kind.REFUSED, "could not " + action.key() + ": " + refusal.reason());
            }
            if (refusal.holdsAt(now)) {
                waitUntil("the next try to " + action.key() + " is due at " + refusal.retryAt());
                wakeBy(refusal.retryAt());
                return;
            }
        }
        if (action instanceof KubernetesAction.DeleteRecord delete) {
            deletedRecords.add(delete.name());
        }
        actions.add(action);
        attribution.asksFor(action);
    }

    /** Like {@link #act}, for an action that the cluster can do without. A refusal does not keep it from being Active. */
    public void actIfAllowed(Action action) {
        Ledger.Refusal refusal = ledger.refusals().get(action.key());
        if (refusal != null && refusal.definite() && !AdmissionRefusal.is(refusal.reason())) {
            advise("could not " + action.key() + ": " + refusal.reason());
        }
        actQuietly(action);
    }

    /** Like {@link #act}, for an action whose refusal is no trouble, because there is another way. */
    public void actQuietly(Action action) {
        Ledger.Refusal refusal = ledger.refusals().get(action.key());
        if (refusal == null || !refusal.holdsAt(now)) {
            actions.add(action);
            attribution.asksFor(action);
        }
    }

    /** MaxmemoryRule notes that clients could fill a server beyond its memory. {@link #act} then drops what ClaimRule and RebalanceRule would give it. */
    public void keepEmpty(NodeName member) {
        keptEmpty.add(member);
    }

    private static Optional<NodeName> receiver(Action action) {
        return switch (action) {
            case ValkeyAction.ClaimSlots claim -> Optional.of(claim.node());
            case ValkeyAction.MoveSlots move -> Optional.of(move.target().name());
            default -> Optional.empty();
        };
    }

    /**
     * Like {@link #act}, for what clients notice. Allows one such action per plan (invariant S12), and none in a plan that
     * assigns slots: a node that just got slots counts as a voter, but can't serve yet.
     */
    public void disrupt(Action action) {
        if (actions.stream().anyMatch(ValkeyAction.ClaimSlots.class::isInstance)) {
            waitUntil("slots that are being assigned are served");
        } else if (disrupts) {
            waitUntil(disruption + " is over");
        } else {
            disrupts = true;
            disruption = action.key();
            act(action);
        }
    }

    /** Planner notes that an earlier failover is not over, so that {@link #disrupt} allows no other. Polls again after {@code poll}. */
    public void stillDisrupted(Duration poll) {
        disrupts = true;
        wakeWithin(poll);
    }

    /**
     * True if this plan already makes the node forget an owner of slots. What that changes must be seen before the next one is
     * forgotten.
     */
    public boolean forgetsOwnerOn(NodeName teller) {
        return actions.stream()
                .anyMatch(action -> action instanceof ValkeyAction.Forget forget
                        && forget.withSlots()
                        && forget.node().equals(teller));
    }

    /** Returns the replicas that this plan tells to take over. */
    public SortedSet<NodeName> promoted() {
        SortedSet<NodeName> promoted = new TreeSet<>();
        for (Action action : actions) {
            if (action instanceof ValkeyAction.Failover failover) {
                promoted.add(failover.node());
            }
        }
        return promoted;
    }

    /** Tells users something that does not keep the cluster from being Active. */
    public void advise(String sentence) {
        advice.add(sentence);
    }

    public List<String> advice() {
        return advice;
    }

    /** RebalanceRule notes that a move from this member waits for memory, and ResizeRule lends it some. */
    public void copiesFrom(Member source) {
        copySources.add(source.name());
    }

    /** True if a rule wants to copy from this member as soon as it has the memory. */
    public boolean isCopySource(Member member) {
        return copySources.contains(member.name());
    }

    public LossDraft losses() {
        return losses;
    }

    public FillDraft fill() {
        return fill;
    }

    public VolumeDraft volumes() {
        return volumes;
    }

    public ReshardingDraft resharding() {
        return resharding;
    }

    /** True if slots move or are about to. HandoverRule and RollRule then wait, and AppendOnlyFileRule keeps each write synced. */
    public boolean movesSlots() {
        return beginsMove() || resharding.isDue();
    }

    /** True if a move of slots begins with this plan. */
    public boolean beginsMove() {
        return actions.stream().anyMatch(ValkeyAction.MoveSlots.class::isInstance);
    }

    /** Names the rule, or other part of the planner, to which the following actions and reasons are attributed. */
    public void speaks(Class<?> speaker) {
        attribution.speaks(speaker.getSimpleName());
    }

    /** Tells users why the cluster is not as it is to be. */
    public void because(Reason.Kind kind, String text) {
        Reason reason = new Reason(kind, text);
        reasons.add(reason);
        attribution.tells(reason);
        if (kind == Reason.Kind.PROGRESS) {
            progress.putIfAbsent(reason, Rank.STEP);
        }
    }

    /** Like {@link #because}, for a text that ends with a command which gives up data. The status message has it after all others. */
    public void lastResort(Reason.Kind kind, String text) {
        because(kind, text);
        lastResorts.add(text);
    }

    public boolean isLastResort(String text) {
        return lastResorts.contains(text);
    }

    /** Tells users about ordinary progress. */
    public void progress(Rank rank, String text) {
        progress(rank, text, Optional.empty());
    }

    /** Tells users about ordinary progress, and what it waits for. */
    public void progress(Rank rank, String next, Optional<WaitsUntil> obstacle) {
        progress.put(new Reason(Reason.Kind.PROGRESS, once(next, obstacle)), rank);
        because(Reason.Kind.PROGRESS, next, obstacle);
    }

    /** Returns the texts of this rank, in the order in which they were told. */
    public List<String> progress(Rank rank) {
        return progress.entrySet().stream()
                .filter(told -> told.getValue() == rank)
                .map(told -> told.getKey().text())
                .toList();
    }

    /**
     * Tells users what happens next, and what it waits for.
     *
     * @param next what happens, such as {@code removing pod a}
     * @param obstacle what has to come first, such as {@code pod b is in sync}; empty if nothing does
     */
    public void because(Reason.Kind kind, String next, Optional<WaitsUntil> obstacle) {
        obstacle.ifPresent(this::waitUntil);
        because(kind, once(next, obstacle));
    }

    private static String once(String next, Optional<WaitsUntil> obstacle) {
        return next + obstacle.map(condition -> " once " + condition).orElse("");
    }

    /** Records for the explanation what the current rule waits for. Users are not told. */
    public void waitUntil(String condition) {
        attribution.waitsUntil(condition);
    }

    /** Like {@link #waitUntil(String)}, for an obstacle. */
    public void waitUntil(WaitsUntil obstacle) {
        waitUntil(obstacle.condition());
    }

    /** Returns what each rule said so far. */
    public List<Explanation.Part> parts() {
        return attribution.parts();
    }

    /** Makes the loop run the next step at {@code instant} at the latest. */
    public void wakeBy(Instant instant) {
        if (instant.isBefore(wakeAt)) {
            wakeAt = instant;
        }
    }

    /** Makes the loop run the next step within {@code delay}. */
    public void wakeWithin(Duration delay) {
        wakeBy(now.plus(delay));
    }

    /** Writes a line to the journal. {@code fields} are pairs of name and value. */
    public void tell(Journal.Level level, String target, String message, Object... fields) {
        SequencedMap<String, Object> named = new LinkedHashMap<>();
        named.put("cluster_name", cluster.name());
        for (int i = 0; i < fields.length; i += 2) {
            named.put((String) fields[i], fields[i + 1]);
        }
        events.add(new Journal.Entry(level, target, message, named));
    }

    /** Like {@link #tell}, but only once until {@code what} changes or a heartbeat is due. */
    public void tellOnce(
            String subject, String what, Journal.Level level, String target, String message, Object... fields) {
        String key = message + " " + subject;
        if (!what.equals(said.put(key, what))) {
            tell(level, target, message, fields);
        }
    }

    /** Writes a whole line to the journal, but only once until a heartbeat is due. */
    public void tellOnce(Journal.Entry entry) {
        if (said.put(entry.message() + " " + entry.fields(), "") == null) {
            events.add(entry);
        }
    }

    /** Forgets what was logged, so that everything that is still true is logged again. */
    public void forgetWhatWasSaid() {
        said.clear();
    }

    /** True if this plan deletes the ValkeyNode of this name. */
    public boolean deletesRecord(NodeName name) {
        return deletedRecords.contains(name);
    }

    public List<Action> actions() {
        return actions;
    }

    public List<Reason> reasons() {
        return List.copyOf(reasons);
    }

    public List<Journal.Entry> events() {
        return events;
    }

    public SortedMap<String, String> said() {
        return said;
    }

    public Duration requeueAfter() {
        Duration delay = Duration.between(now, wakeAt);
        return delay.isNegative() ? Duration.ZERO : delay;
    }

    /** Makes the loop run the next step soon, because servers are about to notice by themselves that a node is gone. */
    public void wakeWhenNoticed() {
        wakeWithin(NOTICE_POLL);
    }
}
