package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.check.FewAtATime;
import com.gomomento.valkey.operator.sim.check.Invariants;
import com.gomomento.valkey.operator.sim.check.OneLead;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.check.StaysClosed;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.check.WorkingPassword;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Resizing;
import com.gomomento.valkey.operator.sim.kubernetes.SimLease;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import com.gomomento.valkey.operator.sim.valkey.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** All parts of one world, connected. {@link Course} runs it. */
final class World {

    private static final long TICK_MILLIS = 250;
    private static final long CALM_WRITES = 100;
    private static final int ZONES = 3;

    private final Scenario scenario;
    private final Program program;
    private final Timeline timeline = new Timeline();
    private final Trace trace;
    private final Dice dice;
    private final ApiServer api;
    private final ValkeyNetwork network;
    private final Machines machines;
    private final Roster roster = new Roster();
    private final Truth truth;
    private final Invariants invariants;
    private final List<OperatorHost> operators = new ArrayList<>();
    private final List<Clients> clients = new ArrayList<>();
    private final Map<String, Long> counters = new TreeMap<>();
    private final OperatorActivity activity;
    private final Kernel kernel = new Kernel(this);
    private final Optional<Backups> backups;
    private final Optional<Volumes> volumes;
    private final Optional<SimLease> lease;
    private final Optional<Loads> loads;
    private final OneObjectUsers owners = new OneObjectUsers(this);
    private boolean calm;
    private List<Sidecar> sidecars = List.of();
    private Optional<Exporter> exporter = Optional.empty();

    World(Scenario scenario, boolean keepTrace) {
        this(scenario, keepTrace, Program.PRODUCTION);
    }

    World(Scenario scenario, boolean keepTrace, Program program) {
        this(scenario, keepTrace, program, Volumes.arePartOf(scenario));
    }

    World(Scenario scenario, boolean keepTrace, Program program, boolean withVolumes) {
        this.scenario = scenario;
        this.program = new Program(counting(program.planning()), program.guard());
        this.trace = new Trace(timeline, keepTrace);
        this.dice = new Dice(scenario.seed() * 31 + 7);
        this.api = new ApiServer(timeline, dice.split());
        this.network = new ValkeyNetwork(timeline, dice.split());
        if (scenario.has(Trait.REPLICAS_LAG)) {
            network.letReplicasLag();
        }
        ServerContainers containers = new ServerContainers(this);
        this.machines = new Machines(api, timeline, dice.split(), containers, scenario.machines());
        this.truth = new Truth(timeline, api, machines, network, roster);
        boolean joined = scenario.probe()
                .filter(probe -> probe.kind() == Probe.Kind.SECOND_AT_WRITE)
                .isPresent();
        api.resizing(scenario.memory().resizing());
        if (scenario.has(Trait.WAIT_FOR_KUBERNETES)) {
            api.failover(new FailoverPolicy(FailoverPolicy.OnNodeLoss.WAIT_FOR_KUBERNETES, Optional.empty()));
        }
        if (scenario.has(Trait.NOTES)
                || scenario.has(Trait.ADDRESSES)
                || scenario.has(Trait.ONE_OBJECT)
                || scenario.has(Trait.SHORT_MANIFEST)) {
            api.installRestores();
        }
        if (scenario.has(Trait.SHORT_MANIFEST)) {
            api.restores().orElseThrow().takeManifestsAsWritten();
        }
        if (scenario.has(Happening.Kind.TIGHT_QUOTA)) {
            api.leaveRoomForOnePod();
        }
        if (scenario.has(Happening.Kind.ZONES_REQUIRED)) {
            api.divideIntoZones(machines.up(), ZONES);
        }
        this.lease = scenario.has(Trait.LEASE) ? Optional.of(new SimLease()) : Optional.empty();
        this.invariants = new Invariants(truth, lease.isPresent() || (scenario.operators() == 1 && !joined));
        lease.ifPresent(shared -> invariants.add(new OneLead(truth, shared)));
        if (scenario.has(Trait.ONE_OBJECT) || scenario.has(Trait.SHORT_MANIFEST)) {
            invariants.add(new WorkingPassword(truth));
        }
        if (scenario.has(Trait.SHORT_MANIFEST)) {
            StaysClosed closed = new StaysClosed(truth);
            invariants.add(closed);
            api.listen(closed::heard);
        }
        api.listen(truth.faults()::heard);
        api.listen(this::tellOfPods);
        api.listen(new UserFaults(this)::heard);
        api.listen(this::balance);
        network.onExit(containers::exit);
        this.backups = scenario.clusters().stream()
                        .allMatch(plan -> plan.data().backup().isEmpty()
                                && plan.data().bootstrap().isEmpty())
                ? Optional.empty()
                : Optional.of(new Backups(this, dice.split()));
        this.volumes = withVolumes ? Optional.of(new Volumes(this, dice.split())) : Optional.empty();
        if (RolloutScenarios.arePartOf(scenario)) {
            invariants.add(new FewAtATime(
                    truth, api.installRollouts(RolloutScenarios.orders(scenario)), scenario.operators()));
        }
        this.loads = scenario.has(Trait.AUTOSCALING) ? Optional.of(new Loads(this)) : Optional.empty();
        this.activity = new OperatorActivity(this);
        for (int i = 1; i <= scenario.operators(); i++) {
            addOperator(scenario.operators() == 1 ? "operator" : "operator-" + i);
        }
        for (Scenario.ClusterPlan plan : scenario.clusters()) {
            clients.add(new Clients(this, plan.key(), dice.split()));
        }
    }

    private Planning counting(Planning planning) {
        return (declaration, resolution, observation, published, ledger, now) -> {
            Plan plan = planning.plan(declaration, resolution, observation, published, ledger, now);
            Sometimes.count(plan, this);
            invariants.planned(plan.status(), now);
            if (plan.status().state() == ClusterState.ACTIVE && !plan.status().equals(published.orElse(null))) {
                invariants.foundActive(declaration.uid());
            }
            return plan;
        };
    }

    /** Starts clients for a cluster that is not in the scenario. */
    Clients addClients(ClusterKey cluster) {
        Clients added = new Clients(this, cluster, dice.split());
        added.start();
        clients.add(added);
        return added;
    }

    /** Creates a place for an operator to run. Does not start the operator. */
    OperatorHost addOperator(String name) {
        OperatorHost operator = new OperatorHost(this, name, dice.split(), program, activity.hooks(name), lateMillis());
        operators.add(operator);
        return operator;
    }

    private long lateMillis() {
        return (backups.isPresent() || volumes.isPresent()) && scenario.has(Trait.SLOW_WHEN_IDLE) ? 1_000 : 0;
    }

    Scenario scenario() {
        return scenario;
    }

    Timeline timeline() {
        return timeline;
    }

    Trace trace() {
        return trace;
    }

    ApiServer api() {
        return api;
    }

    ValkeyNetwork network() {
        return network;
    }

    Machines machines() {
        return machines;
    }

    Roster roster() {
        return roster;
    }

    Truth truth() {
        return truth;
    }

    Invariants invariants() {
        return invariants;
    }

    List<OperatorHost> operators() {
        return operators;
    }

    Optional<SimLease> lease() {
        return lease;
    }

    /** Returns the operator that holds the Lease, or else the first. */
    OperatorHost lead() {
        return operators.stream()
                .filter(operator -> lease.map(SimLease::holder).equals(Optional.of(operator.pod())))
                .findFirst()
                .orElse(operators.getFirst());
    }

    Optional<Backups> backups() {
        return backups;
    }

    Optional<Volumes> volumes() {
        return volumes;
    }

    Optional<Loads> loads() {
        return loads;
    }

    OneObjectUsers owners() {
        return owners;
    }

    List<Clients> clients() {
        return clients;
    }

    /** Returns the number of writes by operators that had an effect so far. */
    long effectiveWrites() {
        return activity.effectiveWrites();
    }

    /** Counts that an interesting case was reached. */
    void count(String what) {
        counters.merge(what, 1L, Long::sum);
    }

    Map<String, Long> counters() {
        return counters;
    }

    /** Creates all objects, and starts the world. */
    void begin() {
        for (String version : Scenarios.VERSIONS) {
            api.create(
                    ObjectKey.catalog(Kind.IMAGE, "valkey-" + version),
                    new Content.Image(new Catalog.Image("docker.io/valkey/valkey:" + version, version)));
            api.create(ObjectKey.catalog(Kind.CONFIG, config(version)), owners.addTo(configOf(version, firstInputs())));
        }
        backups.ifPresent(present -> present.users().begin());
        owners.begin();
        new AddressUsers(this).begin();
        new TeamUsers(this).begin();
        new RudeClients(this).begin();
        loads.ifPresent(Loads::begin);
        if (scenario.has(Trait.MIRROR_POLICY)) {
            timeline.after(new Dice(scenario.seed()).between(5_000, 20_000), api.admission()::mirrorImages);
        }
        scenario.clusters().forEach(this::ask);
        start();
    }

    /** Starts the operators, the clients and the checks. */
    void start() {
        operators.forEach(OperatorHost::start);
        clients.forEach(Clients::start);
        timeline.after(TICK_MILLIS, this::tick);
    }

    /** Returns the name of the ValkeyConfig for servers of one version. */
    static String config(String version) {
        return "config-" + version;
    }

    /** Creates the ValkeyConfig for servers of one version. */
    static Content.Config configOf(String version, ServerInputs inputs) {
        return configOf(version, inputs, Optional.empty());
    }

    static Content.Config configOf(String version, ServerInputs inputs, Optional<List<UserDeclaration>> users) {
        return new Content.Config(new Catalog.Config(
                        Optional.empty(),
                        Optional.of("valkey-" + version),
                        Optional.of("500m"),
                        Optional.of(inputs.mebibytes() + "Mi"),
                        inputs.directives())
                .withAcl(users)
                .withExporter(inputs.exporter())
                .withRollout(RolloutScenarios.LIMITS)
                .withOverrides(Optional.of(OneObjectUsers.ALLOWED))
                .withSidecars(Optional.of(inputs.sidecars()).filter(all -> !all.isEmpty())));
    }

    /** Returns what users first ask for in each ValkeyConfig. */
    ServerInputs firstInputs() {
        return ServerInputs.FIRST
                .evicting(scenario.memory().evicts())
                .switchingOn(ServerInputs.switchesOf(scenario))
                .withSidecars(sidecars, exporter);
    }

    /** Gives each ValkeyConfig these sidecars and this exporter. Call it before the world begins. */
    void useSidecars(List<Sidecar> all, Optional<Exporter> theExporter) {
        exporter = theExporter;
        sidecars = all;
    }

    /** Creates the ValkeyCluster of a plan. */
    void ask(Scenario.ClusterPlan plan) {
        trace.tell(
                "user",
                "asks for ValkeyCluster " + plan.key() + ": " + plan.shards() + " shards, " + plan.replicas()
                        + " replicas each, Valkey " + plan.version());
        api.create(
                ObjectKey.cluster(plan.key()),
                new Content.Cluster(
                        new Content.Spec(
                                config(plan.version()),
                                plan.shards(),
                                plan.replicas(),
                                new TreeMap<>(),
                                false,
                                plan.reach(),
                                owners.addTo(
                                        backups.map(present -> present.users().dataFor(plan))
                                                .orElse(plan.data()),
                                        plan.key())),
                        1,
                        Optional.empty(),
                        Optional.empty()));
    }

    private void tick() {
        if (scenario.memory().isFull()) {
            kernel.look();
        }
        truth.faults().moment(truth);
        invariants.moment();
        timeline.after(TICK_MILLIS, this::tick);
    }

    /** A load balancer gets its address after some seconds. */
    private void balance(ApiServer.Change change) {
        Stored stored = change.object();
        if (stored.content() instanceof Content.ForClients(ClientObject.Service service, Optional<String> address)
                && service.options().isExposed()
                && address.isEmpty()) {
            timeline.after(
                    new Dice(stored.version()).between(100, 5_000),
                    () -> api.change(
                            stored.key(),
                            stored.uid(),
                            content -> new Content.ForClients(
                                    ((Content.ForClients) content).object(), Optional.of("203.0.113.7"))));
        }
    }

    /** Lets clients write less, if Kubernetes can't give busy servers the memory that a copy needs. */
    void calmDown() {
        calm = scenario.memory().resizing() == Resizing.UNKNOWN;
        roster.all().stream()
                .filter(Roster.Instance::exists)
                .forEach(process -> process.server().serve(workload(process.clusterUid())));
    }

    Workload workload(String clusterUid) {
        return scenario.clusters().stream()
                .filter(plan -> api.get(ObjectKey.cluster(plan.key()))
                        .filter(cluster -> cluster.uid().equals(clusterUid))
                        .isPresent())
                .map(plan -> scenario.memory().of(plan.shards()))
                .map(workload -> calm ? workload.writing(CALM_WRITES) : workload)
                .findFirst()
                .orElse(Workload.NONE);
    }

    private void tellOfPods(ApiServer.Change change) {
        if (change.object().key().kind() == Kind.POD) {
            Content.PodState state = change.object().pod().state();
            String how = change.deleted()
                    ? "is gone"
                    : "is " + state.phase() + (state.ready() ? " ready" : "")
                            + (change.object().terminating() ? " terminating" : "")
                            + state.trouble().map(trouble -> " " + trouble).orElse("");
            trace.tell("api", "pod " + change.object().key().name() + " " + how);
        }
    }
}
