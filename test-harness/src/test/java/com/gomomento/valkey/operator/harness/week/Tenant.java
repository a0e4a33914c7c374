package com.gomomento.valkey.operator.harness.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ServerView;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The user of one namespace, who has one cluster and does an {@link Operation} a day. */
final class Tenant implements AutoCloseable {

    private static final String PREFIX = "valkey.gomomento.com/";

    private final Scenario scenario;
    private final BaseConfig base;
    private final Authority authority;
    private final SeaweedFs s3;
    private final TenantBackups backups;
    private final Door door;
    private volatile Specs specs;
    private volatile ValkeyClusterHandle cluster;
    private Optional<ValkeyClusterHandle> source = Optional.empty();
    private Optional<TlsFiles> certificate = Optional.empty();
    private Optional<Map<String, Object>> bootstrap = Optional.empty();

    /** Sets the namespace up, and asks for the cluster. */
    Tenant(Scenario scenario, Specs specs, BaseConfig base, SeaweedFs s3, Authority authority) {
        this.scenario = scenario;
        this.base = base;
        this.authority = authority;
        this.specs = specs;
        Shape shape = specs.shape();
        this.s3 = s3;
        new Backups(scenario).secretKey(SeaweedFs.SECRET_KEY);
        this.backups = new TenantBackups(scenario);
        Door login = shape.has(Feature.USERS) ? Door.TESTER : Door.OPEN;
        this.door = shape.has(Feature.TLS) ? login.over(authority.trusted()) : login;
        this.cluster = scenario.handle(specs.name()).through(door);
        ServerView.Login tester = Door.TESTER.login().orElseThrow();
        scenario.secret("login", Map.of("username", tester.user(), "password", tester.password()));
        if (!shape.has(Feature.POD_SECURITY)) {
            scenario.bench()
                    .kubectl()
                    .run("label", "namespace", scenario.namespace(), "pod-security.kubernetes.io/enforce-");
        }
        if (shape.has(Feature.LIMIT_RANGE)) {
            apply(specs.limitRange());
        }
        specs.ofGuide().ifPresent(shipped -> shipped.createRoles(scenario));
        makeRoom(specs, shape.pods() + 1);
        issueCertificate();
        applyAll();
    }

    Scenario scenario() {
        return scenario;
    }

    Specs specs() {
        return specs;
    }

    BaseConfig base() {
        return base;
    }

    Door door() {
        return door;
    }

    TenantBackups backups() {
        return backups;
    }

    Optional<TlsFiles> certificate() {
        return certificate;
    }

    ValkeyClusterHandle cluster() {
        return cluster;
    }

    /** Returns its cluster, and the source of an import that is under way. */
    List<ValkeyClusterHandle> clusters() {
        return Stream.concat(Stream.of(cluster), source.stream()).toList();
    }

    Router router(Duration patience) {
        return new Router(cluster, door, specs.shape().has(Feature.STANDALONE), patience);
    }

    /** Does what has to be over before the operation begins. */
    void prepare(Day day) {
        // The old pods count against the quota until they are replaced.
        boolean dropsExporter =
                day.before().has(Feature.EXPORTER) && !day.after().has(Feature.EXPORTER);
        makeRoom(dropsExporter ? specs : specs.with(day.after()), day.mostPods());
        switch (day.operation()) {
            case RESTORE -> discard(cluster);
            case RESTORE_IN_PLACE -> {
                backups.take(cluster);
                flushAll();
            }
            case RECREATE -> new Claims(scenario, cluster).deleteCluster();
            default -> {}
        }
    }

    /** Removes all users, and waits until each server lets anybody in. The manifests of the guides keep theirs. */
    void removeUsers() {
        if (specs.guide().isPresent()) {
            return;
        }
        scenario.history().note("remove all users");
        applyCluster(spec -> {
            spec.remove("acl");
            spec.put("authentication", "None");
        });
        Door open = new Door(Optional.empty(), door.tls());
        Patience.until(
                Checks.LIMIT,
                "all servers to be open",
                () -> cluster.addresses().stream().allMatch(open::opens));
    }

    /** Begins the operation, and does not wait for it. */
    void begin(Day day) {
        Specs before = specs;
        specs = specs.with(day.after());
        switch (day.operation()) {
            case SET_DIRECTIVE -> base.raise("maxclients");
            case ROLL -> base.raise("tcp-backlog");
            case ROTATE_CREDENTIALS ->
                cluster.annotate(PREFIX + "rotate-credentials", Instant.now().toString());
            case RENEW_CERTIFICATE -> issueCertificate();
            case TAKE_BACKUP -> backups.ask(cluster);
            case ADD_BACKUPS -> {
                applyAll();
                backups.ask(cluster);
            }
            case RESTORE -> moveTo(Map.of("restore", Map.of("backupRef", backups.newest())));
            case RESTORE_IN_PLACE -> backups.askForRestore(cluster);
            case IMPORT -> {
                source = Optional.of(cluster);
                backups.forget();
                moveTo(before.asSource());
            }
            case WRONG_EDIT ->
                applyCluster(spec -> {
                    spec.putAll(Map.of("configRef", "mistyped", "replicasPerShard", 0));
                    spec.remove("storage");
                    spec.replace("backup", Map.of("store", store(), "retention", Map.of("count", 1)));
                });
            case BREAK_INPUT -> breakInput(day);
            case WRONG_IMAGE -> {
                Map<String, Object> image = specs.image();
                image.put("tag", "mistyped");
                apply(shared(ValkeyKind.IMAGE, image));
            }
            case PAUSE -> applyCluster(spec -> spec.put("paused", true));
            default -> applyAll();
        }
    }

    private void flushAll() {
        try (Router router = router(Checks.LIMIT)) {
            Set<String> hosts = new HashSet<>();
            for (int slot = 0; slot < SlotSet.COUNT; slot++) {
                hosts.add(router.host(slot));
            }
            for (String host : hosts) {
                assertThat(router.send(host, List.of(List.of("FLUSHALL")))
                                .replies()
                                .getFirst()
                                .words())
                        .isEqualTo("OK");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void moveTo(Map<String, Object> firstData) {
        bootstrap = Optional.of(firstData);
        cluster = scenario.handle(specs.name()).through(door);
        issueCertificate();
        applyAll();
    }

    private void breakInput(Day day) {
        if (certificate.isPresent() && day.choose("input", List.of(true, false))) {
            scenario.secret(specs.tlsSecret(), Map.of("tls.crt", "rubbish"));
        } else {
            scenario.history().note("delete the ValkeyConfig");
            client().resource(shared(ValkeyKind.CONFIG, Map.of())).delete();
        }
    }

    /** Applies all manifests as they should be, which takes a wrong change back. */
    void applyAll() {
        specs.ofGuide().ifPresent(shipped -> shipped.applySurroundings(scenario));
        certificate.ifPresent(files -> scenario.secret(specs.tlsSecret(), files.data("")));
        apply(shared(ValkeyKind.IMAGE, specs.image()));
        apply(shared(ValkeyKind.CONFIG, specs.config(base.name())));
        applyCluster(_ -> {});
    }

    /** Deletes the source of an import. */
    void endImport() {
        source.ifPresent(this::discard);
        source = Optional.empty();
    }

    boolean hasLostOnlyWrites() {
        return new Claims(scenario, cluster).hasLostOnlyWrites();
    }

    /** Does what the condition {@code DataLost} says, word for word, and deletes the claims that were kept for it. */
    void acknowledgeLoss() {
        Claims claims = new Claims(scenario, cluster);
        String message = claims.condition("DataLost");
        if (!message.isEmpty()) {
            claims.kept().forEach(claim -> client().resource(claim).delete());
            scenario.bench()
                    .kubectl()
                    .run(message.replaceFirst("(?s).*kubectl (annotate .*)", "$1")
                            .split(" "));
            Patience.until(
                    Claims.LIMIT,
                    "DataLost to be removed",
                    () -> !cluster.view().conditions().contains("DataLost=True"));
        }
    }

    private void discard(ValkeyClusterHandle old) {
        Claims claims = new Claims(scenario, old);
        claims.deleteCluster();
        claims.all().forEach(claim -> client().resource(claim).delete());
    }

    private void issueCertificate() {
        if (specs.shape().has(Feature.TLS)) {
            String extensions = Authority.extensions(
                    specs.host(""), specs.host("-primary"), specs.host("-replicas"), "*." + Specs.DOMAIN);
            TlsFiles files = authority.issue("valkey", Authority.P256, extensions, Duration.ZERO, Duration.ofDays(365));
            certificate = Optional.of(files);
            scenario.secret(specs.tlsSecret(), files.data(""));
        }
    }

    private void makeRoom(Specs each, int servers) {
        if (each.shape().has(Feature.QUOTA)) {
            apply(each.quota(servers));
        }
    }

    /** A restore or an import makes a cluster with another name, which needs a folder of its own. */
    private Map<String, Object> store() {
        return Backups.store(s3, scenario.namespace() + "/" + specs.name());
    }

    private void applyCluster(Consumer<Map<String, Object>> edit) {
        Map<String, Object> spec = specs.cluster(scenario.fullRole(), store());
        bootstrap.ifPresent(first -> spec.put("bootstrap", first));
        edit.accept(spec);
        apply(Manifests.object(ValkeyKind.CLUSTER, scenario.namespace(), specs.name(), spec));
    }

    private HasMetadata shared(ValkeyKind kind, Map<String, Object> spec) {
        return Manifests.object(kind, "", kind == ValkeyKind.CONFIG ? specs.configName() : scenario.namespace(), spec);
    }

    private void apply(HasMetadata object) {
        client().resource(object).forceConflicts().serverSideApply();
    }

    KubernetesClient client() {
        return scenario.bench().client();
    }

    @Override
    public void close() {
        scenario.close();
        for (String ending : List.of("", Specs.OTHER_CONFIG)) {
            client().resource(Manifests.object(ValkeyKind.CONFIG, "", scenario.namespace() + ending, Map.of()))
                    .delete();
        }
        client().resource(shared(ValkeyKind.IMAGE, Map.of())).delete();
    }
}
