package com.gomomento.valkey.operator.harness.scenario;

import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The ValkeyBackups, stores and movers of one scenario, as its user sees them. */
public record Backups(Scenario scenario) {
    /** How long a backup may take. */
    public static final Duration LIMIT = Duration.ofMinutes(4);

    /** The address of the test machine in the pods' network. */
    private static final String MACHINE = "10.244.0.1";

    private static final String CREDENTIALS = "s3";

    /** Starts an S3 server that pods can reach. */
    public static SeaweedFs s3Server(Path folder) {
        return new SeaweedFs(folder, MACHINE, Optional.empty());
    }

    /** Returns a store in that server. */
    public Map<String, Object> s3(SeaweedFs server) {
        return s3(server, "/shop/valkey/");
    }

    /** Like {@link #s3(SeaweedFs)}, for a server that several scenarios share. */
    public Map<String, Object> s3(SeaweedFs server, String prefix) {
        secretKey(SeaweedFs.SECRET_KEY);
        return store(server, prefix);
    }

    /** Like {@link #s3(SeaweedFs, String)}, for a namespace that has the {@link #secretKey} already. */
    public static Map<String, Object> store(SeaweedFs server, String prefix) {
        return Map.of(
                "s3",
                Map.of(
                        "bucket",
                        SeaweedFs.BUCKET,
                        "prefix",
                        prefix,
                        "endpoint",
                        server.endpoint(),
                        "credentialsSecretRef",
                        Map.of("name", CREDENTIALS)));
    }

    /** Writes the Secret with the credentials for the S3 server. */
    public void secretKey(String key) {
        scenario.secret(CREDENTIALS, Map.of("AWS_ACCESS_KEY_ID", SeaweedFs.ACCESS_KEY, "AWS_SECRET_ACCESS_KEY", key));
    }

    /** Creates a PersistentVolumeClaim, and returns it as a store. */
    public Map<String, Object> volume() {
        scenario.bench()
                .client()
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("backups")
                        .withNamespace(scenario.namespace())
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .addToRequests("storage", new Quantity("1Gi"))
                        .endResources()
                        .endSpec()
                        .build())
                .create();
        return Map.of("volume", Map.of("claimName", "backups"));
    }

    /** Returns the spec of a cluster with further fields. */
    public static Map<String, Object> spec(String config, int shards, int replicas, Map<String, ?> more) {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(config, shards, replicas));
        spec.putAll(more);
        return spec;
    }

    /** Creates a ValkeyBackup. */
    public void ask(String name, String cluster) {
        scenario.history().note("create ValkeyBackup " + name);
        scenario.bench()
                .client()
                .genericKubernetesResources(Manifests.context(ValkeyKind.BACKUP))
                .inNamespace(scenario.namespace())
                .resource(
                        Manifests.object(ValkeyKind.BACKUP, scenario.namespace(), name, Map.of("clusterRef", cluster)))
                .create();
    }

    /** Creates a ValkeyBackup, and waits until it is Completed. */
    public void take(String name, ValkeyClusterHandle cluster) {
        ask(name, cluster.name());
        await(name, "state", "Completed");
    }

    /** Waits until a field of a ValkeyBackup's status contains this text. */
    public void await(String name, String field, String text) {
        Patience.untilNone(
                LIMIT,
                "ValkeyBackup " + name + " to have '" + text + "'",
                () -> status(name, field).contains(text) ? List.of() : List.of(get("valkeybackup/" + name, ".status")));
    }

    /** Returns a field of a ValkeyBackup's status. */
    public String status(String name, String field) {
        return get("valkeybackup/" + name, ".status." + field);
    }

    /** Returns the names of all ValkeyBackups. */
    public List<String> names() {
        return List.of(get("valkeybackups", ".items[*].metadata.name").split(" "));
    }

    /** Asks for a backup in the running cluster without the plugin, and returns the annotation's value. */
    public String askForRestore(String backup, ValkeyClusterHandle cluster) {
        String request = backup + " " + cluster.view().uid() + " " + Instant.now();
        cluster.annotate(RestoreRequest.ANNOTATION, request);
        return request;
    }

    /** Waits until the request for a restore has this state. */
    public void awaitRequest(String state, ValkeyClusterHandle cluster) {
        Patience.until(
                LIMIT,
                "the request to be " + state,
                () -> status(cluster, "restoreRequest.state").equals(state));
    }

    /** Waits until a request for a restore has ended. Returns false if it has failed. */
    public boolean awaitRestore(String request, ValkeyClusterHandle cluster) {
        return Patience.untilFound(
                LIMIT.multipliedBy(2),
                "the end of the restore " + request,
                () -> Optional.of(request)
                        .filter(status(cluster, "restoreRequest.request")::equals)
                        .map(_ -> status(cluster, "restoreRequest.state"))
                        .filter(state -> state.equals("Completed") || state.equals("Failed"))
                        .map("Completed"::equals));
    }

    /** Returns a field of a ValkeyCluster's status. */
    public String status(ValkeyClusterHandle cluster, String path) {
        return get("valkeycluster/" + cluster.name(), ".status." + path);
    }

    /** Waits until the condition NeedsAttention has this text. */
    public void awaitAdvice(ValkeyClusterHandle cluster, String part) {
        Patience.untilNone(
                LIMIT,
                "the advice '" + part + "'",
                () -> Stream.of(condition(cluster, "NeedsAttention"))
                        .filter(advice -> !advice.contains(part))
                        .toList());
    }

    /** Returns the message of a condition; empty without it. */
    public String condition(ValkeyClusterHandle cluster, String type) {
        return status(cluster, "conditions[?(@.type=='" + type + "')].message");
    }

    /** Returns the pod of this name, if it exists. */
    public Optional<Pod> mover(String name) {
        return Optional.ofNullable(scenario.bench()
                .client()
                .pods()
                .inNamespace(scenario.namespace())
                .withName(name)
                .get());
    }

    /** Waits until the pod of this name runs, and returns it. */
    public Pod awaitRunning(String name) {
        return Patience.untilFound(
                LIMIT,
                "pod " + name + " to run",
                () -> mover(name).filter(pod -> "Running".equals(pod.getStatus().getPhase())));
    }

    private String get(String object, String path) {
        return scenario.bench()
                .kubectl()
                .run("-n", scenario.namespace(), "get", object, "-o", "jsonpath={" + path + "}");
    }
}
