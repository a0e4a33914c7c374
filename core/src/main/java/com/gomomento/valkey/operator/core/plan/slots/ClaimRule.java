package com.gomomento.valkey.operator.core.plan.slots;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.RestartedServer;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.rule.SmallerSide;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.MisplacedPrimaries;
import com.gomomento.valkey.operator.core.plan.situation.Removal;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Gap: slots have no owner in any view.
 *
 * <p>Action: one member of each shard without slots claims a share. Before the first claim, note that the cluster may hold data.
 *
 * <p>Evidence: every member that may have slots has answered, or is known to its peers. Starting pods are waited for, so that two
 * operators choose the same nodes.
 *
 * <p>Guard: the node is a primary, and in its view the slots have no owner, or one that disowns them.
 *
 * <p>Invariants: S1, S11, S17.
 */
public final class ClaimRule implements Rule.Repair {

    /**
     * Most pods start within this time, which is short compared with a loss of all data. A pod that must load its image first
     * takes longer.
     */
    private static final Duration USUAL_START = Duration.ofSeconds(10);

    /** Servers that were OOM-killed within this time before the loss of all pods are named as a possible cause. */
    private static final Duration RECENT = Duration.ofMinutes(10);

    /** Gossip has reached all nodes long before this time is over. */
    private static final Duration KNOWN_BY_ALL = Duration.ofSeconds(30);

    private static String assigning(Situation situation) {
        return situation.spec().isStandalone() ? "choosing the primary" : "assigning the slots";
    }

    @Override
    public void apply(Situation situation, Draft draft) {
        SlotSet free = situation.cluster().free();
        if (free.isEmpty() || draft.volumes().recovers()) {
            return;
        }
        Optional<Member> awaited = situation.members().values().stream()
                .filter(member -> awaited(member, situation))
                .findFirst();
        if (awaited.isPresent() && situation.formed() && !situation.live().isEmpty()) {
            draft.because(
                    Reason.Kind.UNSERVED,
                    situation.spec().isStandalone()
                            ? "the cluster has no primary; waiting to hear from "
                                    + awaited.get().name() + ", which may hold its data"
                            : free.size() + " slots have no owner; waiting to hear from "
                                    + awaited.get().name() + ", which may have them");
        }
        Optional<WaitsUntil> obstacle = awaited.map(member -> new WaitsUntil(member.name() + " answers"))
                .or(() -> obstacle(situation));
        if (obstacle.isPresent()) {
            if (situation.formed() && !situation.hasBeenActive() && awaited.isEmpty()) {
                draft.because(Reason.Kind.PROGRESS, assigning(situation));
            }
            draft.waitUntil(obstacle.get());
            return;
        }
        if (!situation.formed()) {
            if (situation.shards().values().stream()
                    .anyMatch(shard -> !Removal.surplusAtFirst(shard, situation).isEmpty())) {
                draft.waitUntil("surplus pods are gone");
                return;
            }
            if (Filling.isUnannounced(situation)) {
                draft.waitUntil("the status tells of the restore or import");
                return;
            }
            draft.because(Reason.Kind.PROGRESS, assigning(situation));
            draft.act(new KubernetesAction.MarkFormed());
            return;
        }
        if (SmallerSide.mustWait(situation, draft)) {
            return;
        }
        Optional<LiveMember> restarted = RestartedServer.find(situation);
        if (restarted.isPresent()) {
            RestartedServer.tell(restarted.get(), situation, draft);
            // An empty server must not get the slots in its place.
            ConfigEpoch term = new ConfigEpoch(situation.cluster().highestEpoch() + 1);
            draft.act(new ValkeyAction.ClaimSlots(
                    restarted.get().name(), restarted.get().id(), free, term));
            return;
        }
        // Clients can write before a cluster is Active. But a restore or an import begins anew, and no client has
        // written yet.
        if ((situation.hasBeenActive() || situation.volumes().notedSlots().intersects(free))
                && !Filling.replacesAllKeys(situation)) {
            tellLoss(free, situation, draft);
            draft.fill().lose(free);
            // Without a live server nothing is assigned, and the status message should say why none runs.
            if (!situation.live().isEmpty()) {
                draft.because(
                        Reason.Kind.UNSERVED,
                        situation.spec().isStandalone()
                                ? assigning(situation)
                                : free.size() + " of " + SlotSet.COUNT + " slots have no owner, assigning them");
            }
        } else {
            draft.because(Reason.Kind.PROGRESS, assigning(situation));
        }
        claim(situation, draft, free);
    }

    /** Reports a loss of data: no view knows the last owner of these slots any more. */
    private static void tellLoss(SlotSet free, Situation situation, Draft draft) {
        boolean all = free.equals(SlotSet.ALL);
        // With its time, a second loss does not read like the first, which may have been reported months ago.
        Instant since =
                situation.ledger().unsettledSince().orElse(situation.now()).truncatedTo(ChronoUnit.SECONDS);
        String sentence = all
                ? "all pods were lost with their data at " + since
                        + Filling.ifEmpty("; the cluster comes back empty", situation)
                : free.size() + " slots have no owner left since " + since + ", and their data is gone";
        // The status has told of slots that LostShardRule gave up, before they became free.
        if (!free.minus(situation.ledger().givenUp()).isEmpty()) {
            draft.because(Reason.Kind.UNSERVED, sentence);
            draft.losses()
                    .noteData(sentence + (all ? situation.deaths().memoryKills().causeSince(since.minus(RECENT)) : ""));
        }
        draft.tellOnce(
                "slots",
                free.toString(),
                Journal.Level.WARN,
                "operator.controller.bootstrap",
                all
                        ? "all nodes were lost with their data, forming an empty cluster"
                        : "slots have no owner left, they come back empty",
                "slots",
                free.size());
    }

    private static void claim(Situation situation, Draft draft, SlotSet free) {
        List<Shard> led = situation.shards().values().stream()
                .filter(shard -> shard.lead().isPresent())
                .toList();
        List<Shard> empty = led.stream()
                .filter(shard -> shard.wanted()
                        && shard.owner().isEmpty()
                        && !believed(shard).intersects(free))
                .toList();
        // If every shard has slots already, the one with the fewest claims the rest.
        List<Shard> claimants = empty.isEmpty()
                ? led.stream()
                        // Prefers a member that does not give these slots an owner, even if its shard leaves.
                        .min(Comparator.comparing(
                                        (Shard shard) -> believed(shard).intersects(free))
                                .thenComparing(shard ->
                                        shard.lead().filter(Member::outlivesPod).isPresent())
                                .thenComparing(shard -> !shard.wanted())
                                .thenComparingInt(shard -> shard.slots().size()))
                        .stream()
                        .toList()
                : empty;
        long epochBase = situation.cluster().highestEpoch();
        boolean lost = !draft.fill().lost().isEmpty();
        SlotSet rest = free;
        for (int i = 0; i < claimants.size(); i++) {
            SlotSet share = rest.first(share(free.size(), i, claimants.size()));
            rest = rest.minus(share);
            Shard shard = claimants.get(i);
            LiveMember member = shard.lead().orElseThrow();
            if (!share.isEmpty() && !Filling.mayClaim(member, lost, situation)) {
                draft.fill().close(shard.id());
                draft.waitUntil(member.name() + " is closed to clients");
            } else if (!share.isEmpty()) {
                draft.act(new ValkeyAction.ClaimSlots(
                        member.name(),
                        member.id(),
                        share,
                        new ConfigEpoch(epochBase + 1 + shard.id().index()),
                        believed(shard).and(share)));
            }
        }
    }

    /** Returns the slots that have an owner in the view of a shard's lead. */
    private static SlotSet believed(Shard shard) {
        return shard.lead().orElseThrow().report().view().slots();
    }

    /** Returns the size of one of several even shares that add up to {@code slots}. */
    private static int share(int slots, int index, int shares) {
        return (int) ((long) (index + 1) * slots / shares - (long) index * slots / shares);
    }

    /**
     * Returns whose answer is missing before slots that seem to be free are assigned. Every shard must have
     * answered: a shard without a live member may have one that was just told to claim slots. Two kinds of shards are not waited
     * for: those whose pods Kubernetes can't start, and those whose lost owner still has slots in some view.
     */
    private static Optional<WaitsUntil> obstacle(Situation situation) {
        for (Member member : situation.members().values()) {
            if (!member.lost()) {
                if (situation.inputs().disposable(member)) {
                    return waitsUntil(member.name() + ", which is out of date, has been replaced");
                }
                if (starting(member, situation)) {
                    return waitsUntil(member.name() + " has started");
                }
                // The lead is chosen from ValkeyNodes. If some of them are missing, another member would be chosen.
                if (!member.recorded()) {
                    return waitsUntil(member.name() + " has its ValkeyNode back");
                }
            }
        }
        return situation.shards().values().stream()
                .filter(shard -> shard.wanted() && !heard(shard, situation))
                .findFirst()
                .map(shard -> new WaitsUntil("the pods of shard " + shard.id().index() + " answer"));
    }

    private static boolean heard(Shard shard, Situation situation) {
        if (shard.lead().isPresent() || MisplacedPrimaries.lead(shard, situation)) {
            return shard.live().size()
                    >= (situation.hasBeenActive() ? 1 : situation.spec().membersPerShard());
        }
        boolean awayWithSlots = shard.members().stream()
                .anyMatch(member -> (member.lost() || silentForLong(member, situation))
                        && situation.cluster().isBelievedOwner(member));
        // Between the end of one server and the start of the next, its shard has no member.
        boolean ends = situation.deaths().crashing(shard.id()).isPresent()
                && shard.live().isEmpty();
        return situation.hasBeenActive() && (shard.isBlocked(situation) || ends || awayWithSlots);
    }

    /**
     * True if a member may answer at any moment. A plan now and a plan a moment later, maybe by another operator, would choose
     * among different members. Then both choices would claim the slots.
     */
    private static boolean starting(Member member, Situation situation) {
        return !member.live()
                && member.pod()
                        .filter(pod -> pod.phase() == PodView.Phase.PENDING
                                && pod.trouble().isEmpty()
                                && situation.isRecent(pod.createdAt(), USUAL_START))
                        .isPresent();
    }

    /**
     * True if a member may have slots that nobody knows of, because it may have been told to claim them a moment ago. If its
     * shard has an owner, a server that loads is a replica, because no server starts with data of its own.
     */
    private static boolean awaited(Member member, Situation situation) {
        boolean replica = member.loads() && situation.shardOf(member).owner().isPresent();
        return situation.missing().mayHoldUnseen(member) && !replica && !silentForLong(member, situation);
    }

    /**
     * True if a member fell silent so long ago that its peers know all slots that it had, or if it was cut off before it had any.
     * Peers that were created later don't count: they have never heard from it.
     */
    private static boolean silentForLong(Member member, Situation situation) {
        Instant noticed = situation.missing().silentSince(member);
        Instant since = member.pod()
                .flatMap(PodView::unreadySince)
                .filter(noticed::isAfter)
                .orElse(noticed);
        return member.silent()
                && !noticed.plus(KNOWN_BY_ALL).isAfter(situation.now())
                && situation.live().stream()
                        .anyMatch(peer -> peer.pod()
                                .filter(pod -> pod.createdAt().isBefore(since))
                                .isPresent())
                && member.nodeId()
                        .filter(id -> situation.views().stream()
                                .allMatch(view -> view.beliefs().lists(id)))
                        .isPresent();
    }
}
