package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.check.Goal;
import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.manifest.Manifests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A simulated Kubernetes in which a test acts, waits and asserts step by step. It has three Kubernetes nodes, one operator and the shipped
 * catalog. An application writes to each cluster about six times a second.
 *
 * <p>Time is virtual, and passes only in {@link #awaitState} and {@link #pass}. Meanwhile the simulator checks its invariants, and throws an
 * {@link AssertionError} if one is broken. The same calls with the same seed always have the same result. An instance starts no thread, needs no
 * closing, and is not thread-safe.
 *
 * <p>A cluster is named without its namespace. An unknown cluster, shard, pod or Kubernetes node causes an {@link IllegalArgumentException}.
 */
public final class SimulatedKubernetes {

    private static final int NODES = 3;
    private static final Duration LOOK_EVERY = Duration.ofMillis(20);
    private static final Duration LOOK_WHILE_CALM = Duration.ofMillis(250);

    /** By then the operator has reacted to what it could not have seen when the wait began. */
    private static final Duration CALM = Duration.ofSeconds(15);

    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final int LINES_OF_A_FAILURE = 30;

    private final World world;
    private final Manifests manifests;
    private final Partitions partitions;
    private final Map<String, Clients> clients = new HashMap<>();
    private final Map<String, List<ClusterState>> states = new HashMap<>();
    private Optional<Runnable> endOfPartition = Optional.empty();

    /** Starts with the seed 1. */
    public SimulatedKubernetes() {
        this(1);
    }

    /** Starts with a seed, which decides all delays and where pods run. */
    public SimulatedKubernetes(long seed) {
        Scenario empty =
                new Scenario(seed, 1, NODES, List.of(), List.of(), 0).with(Set.of(Trait.SHORT_MANIFEST, Trait.LEASE));
        world = new World(empty, true, Program.PRODUCTION, true);
        // Only the test acts. In other worlds, simulated users follow the advice in the status.
        world.volumes().orElseThrow().rest();
        world.api().spreadOver(world.machines().up());
        world.api().listen(this::heard);
        partitions = new Partitions(world);
        manifests = new Manifests(world.api(), world.timeline());
        world.start();
    }

    /**
     * Creates or replaces ValkeyClusters, ValkeyConfigs, ValkeyImages, ValkeyRoles and Secrets, as {@code kubectl apply} does. See also {@link #leftOut}.
     *
     * @throws IllegalArgumentException if a field is unknown, or its type or value is not allowed. Nothing has changed then.
     */
    public void apply(String yaml) {
        manifests.apply(yaml);
        world.trace().tell("user", "applies a manifest");
        world.invariants().faultAhead();
    }

    /** Like {@link #apply(String)}, with the text of a file. */
    public void apply(Path file) {
        try {
            apply(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException("the manifest " + file.toAbsolutePath() + " can't be read", e);
        }
    }

    /** Returns the applied objects and fields that have no effect in the simulator, such as {@code ValkeyCluster shop: spec.tls}. */
    public List<String> leftOut() {
        return manifests.leftOut();
    }

    /**
     * Lets time pass until the cluster has this state for its present spec. For {@code ACTIVE}, its pods and servers must really match
     * the spec, and stay so for 15 s. So a status from before the last fault or change does not count.
     *
     * @throws AssertionError if that takes more than ten virtual minutes
     */
    public void awaitState(String cluster, ClusterState state) {
        Instant deadline = now().plus(PATIENCE);
        Duration calm = state == ClusterState.ACTIVE ? CALM : Duration.ZERO;
        Instant since = now();
        while (true) {
            Optional<String> gap = gap(cluster, state);
            if (gap.isEmpty() && !now().isBefore(since.plus(calm))) {
                return;
            }
            if (gap.isPresent() && now().isAfter(deadline)) {
                throw new AssertionError(report("the cluster " + cluster + " is not " + state.word() + " after "
                        + PATIENCE.toMinutes() + " minutes: " + gap.get()));
            }
            pass(gap.isEmpty() ? LOOK_WHILE_CALM : LOOK_EVERY);
            if (gap.isPresent()) {
                since = now();
            }
        }
    }

    /** A volume that has been out of sight is read once it is back. Only then does the status tell whether writes were lost. */
    private Optional<String> unreadVolume(String cluster) {
        if (endOfPartition.isPresent()) {
            return Optional.empty();
        }
        return world.api().list(Kind.CLAIM).stream()
                .filter(claim -> claim.claim().cluster().equals(cluster) && Volumes.awaitsReading(claim.claim()))
                .findFirst()
                .map(claim -> "the volume " + claim.key().name() + " has not been read");
    }

    private Optional<String> gap(String cluster, ClusterState state) {
        Stored stored = stored(cluster);
        if (state == ClusterState.ACTIVE) {
            return new Goal(world.truth()).gapOfMembers(stored).or(() -> unreadVolume(cluster));
        }
        Optional<ClusterStatus> status = stored.cluster()
                .status()
                .filter(any -> any.observedGeneration() == stored.cluster().generation());
        if (status.isEmpty()) {
            return Optional.of("it has no status for its spec");
        }
        return status.filter(its -> its.state() != state)
                .map(its -> "its status is " + its.state() + ": " + its.message());
    }

    /** Lets virtual time pass. */
    public void pass(Duration duration) {
        Check.that(!duration.isNegative(), "the duration is " + duration + ", allowed is 0 or more");
        try {
            world.timeline().pass(duration);
        } catch (Violation broken) {
            throw new AssertionError(report("an invariant is broken: " + broken.getMessage()), broken);
        }
    }

    /** Returns the virtual time. */
    public Instant now() {
        return world.timeline().now();
    }

    /** Returns the name of the pod whose server is the primary of a shard. Shards count from 0, and a standalone cluster has only that one. */
    public String primary(String cluster, int shard) {
        Stored stored = stored(cluster);
        return world.roster().existing(stored.uid()).stream()
                .filter(process -> process.shard().index() == shard
                        && world.truth().podStays(process)
                        && !process.server().ownSlots().isEmpty())
                .max(Comparator.comparingLong(process -> process.server().configEpoch()))
                .map(process -> process.pod().name())
                .orElseThrow(() -> new IllegalArgumentException("shard " + shard + " of the cluster " + cluster
                        + " has no primary; its spec has the shards 0 to "
                        + (stored.cluster().spec().shards() - 1) + ", and its states so far are " + states(cluster)));
    }

    /** Ends the server of a shard's primary as {@code kill -9} does, and returns the name of its pod. */
    public String killPrimary(String cluster, int shard) {
        String pod = primary(cluster, shard);
        Machines.Container container = container(pod);
        strike("KILL_PRIMARY " + pod);
        world.machines().killContainer(container, "Error", 137);
        return pod;
    }

    /** Returns the name of the Kubernetes node on which a pod runs. */
    public String nodeOf(String pod) {
        return container(pod).machine();
    }

    /**
     * Cuts a Kubernetes node off from the other ones, from the API server and from the operator, until {@link #endPartition}. Its servers run on,
     * and the application stays with a primary there for as long as that takes writes. Only one Kubernetes node can be cut off at a time.
     */
    public void partition(String node) {
        Check.that(endOfPartition.isEmpty(), "a Kubernetes node is cut off already; call endPartition first");
        Check.that(
                world.machines().up().contains(node),
                "the Kubernetes node is '" + node + "', allowed are "
                        + world.machines().up());
        strike("CUT_MACHINE " + node);
        endOfPartition = Optional.of(partitions.cutOff(node));
        world.truth().faults().lastsWhile(() -> endOfPartition.isPresent());
    }

    /** Ends the network partition, if there is one. */
    public void endPartition() {
        endOfPartition.ifPresent(Runnable::run);
        endOfPartition = Optional.empty();
    }

    /** Returns the states that the cluster has had so far, the oldest first. */
    public List<ClusterState> states(String cluster) {
        return List.copyOf(states.getOrDefault(stored(cluster).uid(), List.of()));
    }

    /** Returns the status of the cluster, with its message and conditions. Call {@link #awaitState} first. */
    public ClusterStatus status(String cluster) {
        return stored(cluster)
                .cluster()
                .status()
                .orElseThrow(() -> new IllegalStateException(
                        "the cluster " + cluster + " has no status yet; call awaitState first"));
    }

    /** Returns how many writes of the application the cluster has acknowledged. */
    public long acknowledgedWrites(String cluster) {
        return clients(cluster).acknowledged();
    }

    /**
     * Returns how many acknowledged writes the cluster has lost.
     *
     * @throws IllegalStateException while a shard has no primary, because its replica may yet bring its writes back
     */
    public long lostWrites(String cluster) {
        return clients(cluster)
                .lost(stored(cluster).uid())
                .orElseThrow(() -> new IllegalStateException("a shard of the cluster " + cluster
                        + " has no primary, so it is not known what is lost; call awaitState first"));
    }

    /** Returns all that has happened, line by line, with the operator's log. */
    public List<String> trace() {
        return world.trace().lines().stream().map(Trace.Line::toString).toList();
    }

    World world() {
        return world;
    }

    private void heard(ApiServer.Change change) {
        Stored object = change.object();
        if (object.content() instanceof Content.Cluster cluster) {
            ClusterKey key =
                    new ClusterKey(object.key().namespace(), object.key().name());
            clients.computeIfAbsent(object.uid(), _ -> world.addClients(key));
            List<ClusterState> seen = states.computeIfAbsent(object.uid(), _ -> new ArrayList<>());
            cluster.status()
                    .map(ClusterStatus::state)
                    .filter(state -> seen.isEmpty() || seen.getLast() != state)
                    .ifPresent(seen::add);
        }
    }

    private void strike(String fault) {
        world.trace().tell("fault", fault);
        world.invariants().faultAhead();
        world.truth().faults().strike();
    }

    private Stored stored(String cluster) {
        List<Stored> all = world.truth().clusters();
        return all.stream()
                .filter(each -> each.key().name().equals(cluster))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the cluster is '" + cluster + "', but the applied ones are "
                                + all.stream().map(each -> each.key().name()).toList()));
    }

    private Clients clients(String cluster) {
        return Objects.requireNonNull(clients.get(stored(cluster).uid()));
    }

    private Machines.Container container(String pod) {
        return world.machines().containers().stream()
                .filter(each -> each.pod().name().equals(pod))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no pod with the name '" + pod + "' runs"));
    }

    private String report(String failure) {
        List<String> trace =
                trace().stream().filter(line -> !line.contains(" tick {")).toList();
        return failure + "\nThe trace of the seed " + world.scenario().seed() + " ends with:\n"
                + String.join("\n", trace.subList(Math.max(0, trace.size() - LINES_OF_A_FAILURE), trace.size()));
    }
}
