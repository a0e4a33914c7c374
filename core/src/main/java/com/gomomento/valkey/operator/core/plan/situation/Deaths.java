package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.server.PodInputs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which members have died, how soon after their start, and how often in a row. */
public final class Deaths {

    /** After this time without a death, a shard's count starts anew. */
    private static final Duration CALM = Duration.ofMinutes(10);

    /** A pod that ends within this time of its creation counts as one that can't run. */
    private static final Duration SOON = Duration.ofSeconds(60);

    /** No pod is deleted for a shorter silence. */
    private static final Duration SILENT = Duration.ofSeconds(5);

    public static final Memory<ShardId, ServerExit> LAST_EXITS =
            Memory.allowingRest("how-the-last-crashed-server-ended");

    private final ObservedCluster cluster;
    private final SortedMap<ShardId, ServerExit> lastExits;
    private final SortedMap<ShardId, Ledger.Crashes> crashes;
    private final MemoryKills memoryKills;

    Deaths(ObservedCluster cluster, PodInputs inputs) {
        this.cluster = cluster;
        this.memoryKills = MemoryKills.of(cluster);
        this.lastExits = new TreeMap<>(cluster.memories().of(LAST_EXITS));
        this.crashes = new TreeMap<>(cluster.ledger().crashes());
        crashes.values()
                .removeIf(entry -> entry.lastAt().plus(CALM).isBefore(cluster.now())
                        || !entry.template().equals(inputs.fingerprint()));
        crashedPods(inputs).forEach((shard, pods) -> count(shard, pods, inputs));
        lastExits.keySet().retainAll(crashes.keySet());
    }

    /** Returns the servers that were killed lately because they were out of memory. */
    public MemoryKills memoryKills() {
        return memoryKills;
    }

    /** Returns the deaths of members soon after their start, by shard, including those that are seen now. */
    public SortedMap<ShardId, Ledger.Crashes> crashes() {
        return Collections.unmodifiableSortedMap(crashes);
    }

    /** Returns how the last of the {@link #crashes} in each shard ended. */
    public SortedMap<ShardId, ServerExit> lastExits() {
        return Collections.unmodifiableSortedMap(lastExits);
    }

    /** Returns the deaths in a shard, if servers made from the current inputs end there again and again. */
    public Optional<Ledger.Crashes> crashing(ShardId shard) {
        return Optional.ofNullable(crashes.get(shard)).filter(deaths -> deaths.count() > 1);
    }

    /**
     * True if a lost member's pod was seen to end. A missing pod alone proves nothing: another operator may have created it a
     * moment ago, and the caches of pods and ValkeyNodes are not equally fresh.
     */
    public boolean podWasSeenFinished(Member member) {
        Optional<String> uid = member.record().status().podUid();
        Optional<PodView> there =
                member.pod().filter(pod -> uid.isEmpty() || uid.get().equals(pod.uid()));
        Ledger.End remembered = cluster.ledger().endings().get(member.name());
        boolean endedEarlier = remembered != null && uid.equals(Optional.of(remembered.podUid()));
        return member.lost() && there.map(PodView::finished).orElse(endedEarlier);
    }

    /** True if a member's pod ended too soon to be of use: within 60 s of its creation, or before the member had joined. */
    public boolean diedSoon(Member member) {
        // A standalone primary is told to shut down when it hands over.
        return member.pod()
                .filter(pod -> pod.finished()
                        && !(pod.phase() == PodView.Phase.SUCCEEDED
                                && member.record().status().lifecycle() == Lifecycle.LEAVING)
                        && (pod.createdAt().plus(SOON).isAfter(cluster.now())
                                || member.record().status().lifecycle() == Lifecycle.JOINING))
                .isPresent();
    }

    /** True if a member fell silent before it had joined, and its pod is deleted for that. Each successor costs its primary a full sync. */
    private boolean wasGivenUp(Member member) {
        return member.lost()
                && member.record().status().lifecycle() == Lifecycle.JOINING
                && member.nodeId().isPresent()
                && cluster.ledger()
                        .silentSince()
                        .getOrDefault(member.name(), cluster.now())
                        .plus(SILENT)
                        .isBefore(cluster.now());
    }

    private SortedMap<ShardId, List<PodView>> crashedPods(PodInputs inputs) {
        SortedMap<ShardId, List<PodView>> crashed = new TreeMap<>();
        for (Member member : cluster.members().values()) {
            member.pod()
                    .filter(pod -> pod.terminating() ? wasGivenUp(member) : diedSoon(member))
                    .filter(inputs::isCurrent)
                    .ifPresent(pod -> crashed.computeIfAbsent(member.shard(), _ -> new ArrayList<>())
                            .add(pod));
        }
        return crashed;
    }

    /** Members that one fault ends together count as one try. */
    private void count(ShardId shard, List<PodView> pods, PodInputs inputs) {
        Ledger.Crashes before = crashes.get(shard);
        List<PodView> uncounted = pods.stream()
                .filter(pod -> before == null || !before.deadPodUids().contains(pod.uid()))
                .toList();
        if (uncounted.isEmpty()) {
            return;
        }
        PodView last = uncounted.getLast();
        ServerExit exit =
                last.finished() ? ServerExit.of(last) : new ServerExit("it stopped answering before it had joined");
        SortedSet<String> uids = new TreeSet<>(pods.stream().map(PodView::uid).toList());
        int count = before == null ? 1 : before.count() + 1;
        lastExits.put(shard, exit);
        crashes.put(
                shard, new Ledger.Crashes(count, last.name(), uids, cluster.now(), exit.words(), inputs.fingerprint()));
    }
}
