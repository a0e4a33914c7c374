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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The PersistentVolumeClaims of one cluster, as its user sees them. */
public record Claims(Scenario scenario, ValkeyClusterHandle cluster) {

    /** How long a start from a volume may take. */
    public static final Duration LIMIT = Duration.ofMinutes(4);

    /** With {@code Always}, a test need not wait a second before it may expect a write to last. */
    public static final Map<String, Object> STORAGE = Map.of("size", "256Mi", "fsync", "Always");

    /** Creates a cluster with volumes and these further fields, and returns at once. */
    public static Claims create(Scenario scenario, String config, int shards, int replicas, Map<String, ?> more) {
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

    /** Returns the names of the claims. */
    public Set<String> names() {
        return all().stream().map(claim -> claim.getMetadata().getName()).collect(Collectors.toSet());
    }

    /** Waits until the cluster has settled, and each claim that no pod uses waits for its time. */
    public void settled() {
        scenario.check(cluster).settled(LIMIT);
        awaitUnusedJudged();
    }

    /** Like {@link #settled}, for a cluster of either mode, and by its own word. */
    public void active() {
        Patience.untilNone(LIMIT, cluster.name() + " to be Active with all its pods", () -> {
            List<String> problems = new ArrayList<>(scenario.check(cluster).state());
            problems.addAll(scenario.check(cluster).count());
            return problems;
        });
        awaitUnusedJudged();
    }

    /** Returns a field of each line of {@code status.unusedVolumes} that has it, by the name of the claim. */
    public Map<String, String> unused(String field) {
        String pairs = scenario.bench()
                .kubectl()
                .run(
                        "get",
                        "valkeycluster",
                        cluster.name(),
                        "-n",
                        cluster.namespace(),
                        "-o",
                        "jsonpath={range .status.unusedVolumes[*]}{.name}={." + field + "},{end}");
        return Stream.of(pairs.strip().split(",", -1))
                .map(pair -> pair.split("=", -1))
                .filter(pair -> pair.length == 2 && !pair[1].isEmpty())
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** Waits until the status says of each unused claim when it goes. */
    public void awaitUnusedJudged() {
        awaitNoneUnusedBut(() -> unused("expiresAt").keySet());
    }

    /** Planned changes leave no claim behind. */
    public void awaitNoneUnused() {
        awaitNoneUnusedBut(Set::of);
    }

    private void awaitNoneUnusedBut(Supplier<Set<String>> kept) {
        Patience.untilNone(LIMIT, "unused claims to be deleted", () -> {
            Set<String> used = new HashSet<>(kept.get());
            cluster.pods().forEach(pod -> of(pod).ifPresent(used::add));
            return all().stream()
                    .map(PersistentVolumeClaim::getMetadata)
                    .filter(claim -> !used.contains(claim.getName()))
                    .map(claim -> claim.getName() + " has the annotations " + claim.getAnnotations())
                    .toList();
        });
    }

    /** Waits until none of these pods is left. */
    public void awaitGone(Set<String> pods) {
        Patience.until(LIMIT, pods + " to be gone", () -> Collections.disjoint(cluster.podNames(), pods));
    }

    /** Deletes the ValkeyCluster, and waits until its pods are gone. */
    public void deleteCluster() {
        Set<String> pods = cluster.podNames();
        cluster.delete();
        awaitGone(pods);
    }

    /** Kills all servers at once, and waits until their pods are gone. */
    public void killAll() {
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
    public Path lastFile(Pod pod) throws IOException {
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
