package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Snapshot;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/** A step between ports that say what each test has them say, and that keep what they are told. */
public abstract class StepFixture {

    static final ClusterKey KEY = new ClusterKey("shop", "cache");
    public static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");
    static final NodeName NAME = new NodeName("cache-00001");
    static final NodeId ME = new NodeId("%040x".formatted(1));
    static final NodeId PRIMARY = new NodeId("%040x".formatted(2));
    static final ActionResult APPLIED = new ActionResult.Applied();
    static final ActionResult DONE = new ActionResult.AlreadyDone();
    static final KubernetesAction SERVICE = new KubernetesAction.ApplyService();
    static final ValkeyAction FAILOVER =
            new ValkeyAction.Failover(NAME, ME, PRIMARY, ValkeyAction.Failover.Mode.GRACEFUL);

    final List<String> told = new ArrayList<>();
    final List<Action> done = new ArrayList<>();
    final List<ValkeyPort.Target> asked = new ArrayList<>();
    final List<ClusterStatus> published = new ArrayList<>();
    final SortedMap<NodeName, PodView> pods = new TreeMap<>();
    Optional<Credentials> credentials = Optional.empty();
    KubernetesPort.Snapshot snapshot = present(false);
    ActionResult ofActions = APPLIED;
    ActionResult ofPublish = APPLIED;
    int missingResults;

    /** What the API server has, if the cache in {@link #snapshot} is behind. */
    Optional<KubernetesPort.Snapshot> fresh = Optional.empty();

    /** How long each call takes that has actions done. */
    Duration effort = Duration.ZERO;

    private Duration spent = Duration.ZERO;

    final KubernetesPort.Present present(boolean deleting) {
        ClusterDeclaration declaration = ClusterDeclaration.builder(KEY, "uid-1", "config", 3, 1)
                .deleting(deleting)
                .build();
        Catalog catalog = new Catalog(
                new TreeMap<>(Map.of(
                        "config",
                        new Catalog.Usable<>(new Catalog.Config(
                                Optional.empty(),
                                Optional.of("image"),
                                Optional.of("1"),
                                Optional.of("1Gi"),
                                new TreeMap<>())))),
                new TreeMap<>(Map.of("image", new Catalog.Usable<>(new Catalog.Image("valkey/valkey:9.1.2", "9.1.2")))),
                new TreeMap<>());
        KubernetesView view = new KubernetesView(
                new TreeMap<>(),
                pods,
                false,
                Optional.empty(),
                credentials,
                credentials.isPresent(),
                Optional.empty(),
                OptionalInt.empty());
        return new KubernetesPort.Present(declaration, catalog, view, Optional.empty());
    }

    public static PodView pod(String name, PodView.Phase phase, boolean terminating, Optional<String> ip) {
        return PodView.builder(new NodeName(name), "uid-" + name, "1", new ShardId(0), phase, NOW)
                .deadline(terminating ? Optional.of(NOW.plusSeconds(30)) : Optional.empty())
                .ip(ip)
                .image("image")
                .build();
    }

    private <A extends Action> List<ActionResult> run(List<A> actions) {
        done.addAll(actions);
        spent = spent.plus(effort);
        return Collections.nCopies(actions.size() - missingResults, ofActions);
    }

    ReconcileLoop.Outcome step(Planning planning, Ledger ledger) {
        return step(planning, ledger, NOW);
    }

    ReconcileLoop.Outcome step(Planning planning, Ledger ledger, Instant now) {
        return loop(planning).step(KEY, ledger, () -> now.plus(spent));
    }

    ReconcileLoop loop(Planning planning) {
        KubernetesPort kubernetes = new KubernetesPort() {
            @Override
            public Snapshot observe(ClusterKey key) {
                return snapshot;
            }

            @Override
            public boolean refresh(ClusterDeclaration cluster) {
                snapshot = fresh.orElse(snapshot);
                return true;
            }

            @Override
            public List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions) {
                return run(actions);
            }

            @Override
            public ActionResult markIfUnchanged(
                    ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version) {
                return execute(owner, List.of(mark)).getFirst();
            }

            @Override
            public ActionResult publish(
                    ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status) {
                published.add(status);
                return ofPublish;
            }
        };
        ValkeyPort valkey = new ValkeyPort() {
            @Override
            public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
                asked.addAll(targets);
                return new TreeMap<>();
            }

            @Override
            public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
                return run(actions);
            }
        };
        Journal journal = entry -> told.add(entry.level() + " " + entry.message() + " " + entry.fields());
        return new ReconcileLoop(kubernetes, valkey, journal, ZoneSpread.BEST_EFFORT, planning);
    }

    /** The real plan with these actions alone, looked at again after four seconds. */
    static Planning only(Action... actions) {
        return (declaration, resolution, observation, before, ledger, now) -> {
            Plan plan = Planner.plan(declaration, resolution, observation, before, ledger, now);
            return new Plan(
                    List.of(actions), plan.status(), Duration.ofSeconds(4), plan.reasons(), List.of(), plan.ledger());
        };
    }
}
