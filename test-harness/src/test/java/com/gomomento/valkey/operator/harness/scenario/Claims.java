package com.gomomento.valkey.operator.harness.scenario;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The PersistentVolumeClaims of one cluster, as its user sees them. */
public record Claims(Scenario scenario, ValkeyClusterHandle cluster) {

    /** How long a start from a volume may take. */
    public static final Duration LIMIT = Duration.ofMinutes(4);

    /** With {@code Always}, a test need not wait a second before it may expect a write to last. */
    static final Map<String, Object> STORAGE = Map.of("size", "256Mi", "fsync", "Always");

    /** Creates a cluster with volumes and these further fields, and returns at once. */
    static Claims create(Scenario scenario, String config, int shards, int replicas, Map<String, ?> more) {
        Map<String, Object> spec = Backups.spec(config, shards, replicas, Map.of("storage", STORAGE));
        spec.putAll(more);
        return new Claims(scenario, scenario.handle("shop").create(spec));
    }

    /** Returns the name of the claim that a pod mounts; empty if it has none. */
    public static Optional<String> of(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .map(PersistentVolumeClaimVolumeSource::getClaimName)
                .findFirst();
    }

    /** Returns all claims with the cluster's label. */
    public List<PersistentVolumeClaim> all() {
        return scenario.bench()
                .client()
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace())
                .withLabel("app.kubernetes.io/instance", cluster.name())
                .list()
                .getItems();
    }

    /** Returns the claims that the condition DataLost names as kept, because they have lost writes. */
    public List<PersistentVolumeClaim> kept() {
        String loss = condition("DataLost");
        return all().stream()
                .filter(claim -> loss.contains("volume " + claim.getMetadata().getName() + " is kept"))
                .toList();
    }

    Set<String> names() {
        return all().stream().map(claim -> claim.getMetadata().getName()).collect(Collectors.toSet());
    }

    /** Waits until the cluster has settled, and no claim is left that no pod uses. */
    void settled() {
        scenario.check(cluster).settled(LIMIT);
        awaitNoneUnused();
    }

    /** Like {@link #settled}, for a cluster of either mode, and by its own word. */
    void active() {
        Patience.untilNone(LIMIT, cluster.name() + " to be Active with all its pods", () -> {
            List<String> problems = new ArrayList<>(scenario.check(cluster).state());
            problems.addAll(scenario.check(cluster).count());
            return problems;
        });
        awaitNoneUnused();
    }

    void awaitNoneUnused() {
        Patience.untilNone(LIMIT, "unused claims to be deleted", () -> {
            Set<String> used =
                    cluster.pods().stream().flatMap(pod -> of(pod).stream()).collect(Collectors.toSet());
            return all().stream()
                    .map(PersistentVolumeClaim::getMetadata)
                    .filter(claim -> !used.contains(claim.getName()))
                    .map(claim -> claim.getName() + " has the annotations " + claim.getAnnotations())
                    .toList();
        });
    }

    /** Waits until none of these pods is left. */
    void awaitGone(Set<String> pods) {
        Patience.until(LIMIT, pods + " to be gone", () -> Collections.disjoint(cluster.podNames(), pods));
    }

    /** Deletes the ValkeyCluster, and waits until its pods are gone. */
    public void deleteCluster() {
        Set<String> pods = cluster.podNames();
        cluster.delete();
        awaitGone(pods);
    }

    /** Kills all servers at once, and waits until their pods are gone. */
    void killAll() {
        Set<String> pods = cluster.podNames();
        scenario.faults().killTogether(cluster.livePods());
        awaitGone(pods);
    }

    /** Returns the folder of a pod's volume, on its Kubernetes node. */
    public Path folder(Pod pod) {
        String volume = all().stream()
                .filter(claim -> of(pod).equals(Optional.of(claim.getMetadata().getName())))
                .findFirst()
                .orElseThrow()
                .getSpec()
                .getVolumeName();
        return Path.of(scenario.bench()
                .client()
                .persistentVolumes()
                .withName(volume)
                .get()
                .getSpec()
                .getLocal()
                .getPath());
    }

    /** Returns the last part of the append-only file of a pod on the local StorageClass. */
    Path lastFile(Pod pod) throws IOException {
        try (Stream<Path> files = Files.list(folder(pod).resolve("appendonlydir"))) {
            return files.filter(file -> file.toString().endsWith(".incr.aof"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /** Returns the message of a condition; empty without it. */
    public String condition(String type) {
        return new Backups(scenario).condition(cluster, type);
    }

    /** True if DataLost reports nothing but writes that a replaced primary has taken. */
    public boolean hasLostOnlyWrites() {
        return new Backups(scenario)
                .status(cluster, "conditions[?(@.type=='DataLost')].reason")
                .equals("WritesLost");
    }
}
