package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An Active cluster behind ports that keep their state in memory. Its steps keep users and certificates, and run no plan. */
public final class MemoryCluster implements KubernetesPort, ValkeyPort {
    public final Scene scene = Scene.active(1, 2);
    public final List<Journal.Entry> journal = new ArrayList<>();
    public final List<SecretWrite> writes = new ArrayList<>();
    public final List<KubernetesAction> executed = new ArrayList<>();
    public final SortedMap<String, Catalog.Entry<Catalog.AccessRole>> roles = new TreeMap<>();
    public final SortedMap<String, Catalog.Secret> secrets = new TreeMap<>();
    public final SortedMap<String, String> annotations = new TreeMap<>();
    public String configRef = "config";
    public String rotation = "";
    public Optional<ClusterStatus> published = Optional.empty();
    public List<UserDeclaration> acl = List.of();
    public Optional<String> tlsSecret = Optional.empty();
    public Optional<AclFile> aclFile = Optional.of(scene.accessFile());
    public Optional<ClientObjects> forClients = Optional.empty();
    public Optional<MountedCertificates> mounted = Optional.empty();
    public Optional<ClusterStatus> status = Optional.empty();
    public boolean apiServerConfirms = true;
    public ActionResult ofWrites = new ActionResult.Applied();
    public Optional<UsersPort> users = Optional.empty();
    public Optional<TlsPort> tls = Optional.empty();
    public Optional<AdoptionPort> adoption = Optional.empty();

    /** What the planner was told in the last step; empty if that step ended before the plan. */
    public Optional<AccessReport> told = Optional.empty();

    /** Takes one step, a second after the last. */
    public AccessReport step() {
        told = Optional.empty();
        scene.now = scene.now.plusSeconds(1);
        scene.ledger = new ReconcileLoop(this, this, journal::add, ZoneSpread.BEST_EFFORT, this::plan)
                .step(Scene.KEY, scene.ledger, () -> scene.now)
                .ledger();
        return told.orElse(AccessReport.NONE);
    }

    private Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        told = Optional.of(observation.access());
        Plan plan = Planner.plan(declaration, resolution, observation, published, ledger, now);
        return new Plan(List.of(), plan.status(), plan.requeueAfter(), plan.reasons(), plan.events(), plan.ledger());
    }

    /** Returns the messages that were logged so far. */
    public List<String> logged() {
        return journal.stream().map(Journal.Entry::message).toList();
    }

    public ClusterDeclaration declaration() {
        return ClusterDeclaration.builder(Scene.KEY, scene.uid, configRef, 1, 2)
                .formedAt(Optional.of(Scene.NOW))
                .acl(acl)
                .tlsSecret(tlsSecret)
                .paused(scene.paused)
                .rotation(rotation)
                .build()
                .withRequestsAmong(annotations);
    }

    public Catalog catalog() {
        Catalog.Config config = new Catalog.Config(
                Optional.empty(), Optional.of("image"), Optional.of("1"), Optional.of("100Mi"), new TreeMap<>());
        Catalog plain = Catalog.of(
                Map.of("config", config), Map.of("image", new Catalog.Image("docker.io/valkey/valkey:9.1.2", "9.1.2")));
        return new Catalog(plain.configs(), plain.images(), roles, secrets);
    }

    @Override
    public Snapshot observe(ClusterKey key) {
        KubernetesView plain = scene.observation().kubernetes();
        KubernetesView view = new KubernetesView(
                plain.records(),
                plain.pods(),
                true,
                plain.serverConfig(),
                plain.credentials(),
                true,
                aclFile,
                plain.minAvailable(),
                Optional.empty(),
                mounted);
        return new Present(
                declaration(),
                catalog(),
                forClients.map(view::withClientObjects).orElse(view),
                published);
    }

    @Override
    public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
        SortedMap<NodeName, NodeReport> reports = new TreeMap<>();
        targets.forEach(
                target -> reports.put(target.name(), scene.node(target.name()).report()));
        return reports;
    }

    @Override
    public List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions) {
        executed.addAll(actions);
        return Collections.nCopies(actions.size(), ofWrites);
    }

    @Override
    public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
        throw new AssertionError("no command is expected: " + actions);
    }

    @Override
    public boolean refresh(ClusterDeclaration cluster) {
        return apiServerConfirms;
    }

    @Override
    public ActionResult write(ClusterDeclaration owner, SecretWrite write) {
        writes.add(write);
        if (ofWrites instanceof ActionResult.Applied
                && write instanceof SecretWrite.MountCertificates(MountedCertificates files)) {
            mounted = Optional.of(files);
        }
        return ofWrites;
    }

    @Override
    public ActionResult markIfUnchanged(ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version) {
        return execute(owner, List.of(mark)).getFirst();
    }

    @Override
    public ActionResult publish(ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status) {
        this.status = Optional.of(status);
        return new ActionResult.AlreadyDone();
    }

    @Override
    public Optional<AdoptionPort> adoption() {
        return adoption;
    }

    @Override
    public Optional<UsersPort> users() {
        return users;
    }

    @Override
    public Optional<TlsPort> tls() {
        return tls;
    }
}
