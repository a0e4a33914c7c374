package com.gomomento.valkey.operator.harness.scenario.backups;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Plays a backup and a restore of one namespace, with Velero's order of kinds and the changes that it makes to each object. */
record Velero(Kubectl kubectl, Path folder, List<ObjectNode> objects) {

    /** The kinds with a priority, and then the others by their names. */
    private static final String KINDS = "persistentvolumeclaims,serviceaccounts,secrets,configmaps,pods,services,"
            + "endpointslices,networkpolicies,poddisruptionbudgets,valkeybackups,valkeyclusters,valkeynodes";

    /** Reads the objects. Their volumes outlive the namespace from now on, in place of snapshots. */
    static Velero backUp(Scenario scenario, Path folder) {
        Kubectl kubectl = scenario.bench().kubectl();
        String list = kubectl.run(
                "-n", scenario.namespace(), "get", KINDS, "-l", "velero.io/exclude-from-backup!=true", "-o", "json");
        List<ObjectNode> objects = new ArrayList<>();
        for (JsonNode item : Serialization.unmarshal(list, JsonNode.class).path("items")) {
            if (!Set.of("default", "kube-root-ca.crt")
                    .contains(item.at("/metadata/name").asString())) {
                objects.add((ObjectNode) item);
            }
        }
        Velero backup = new Velero(kubectl, folder, objects);
        objects.forEach(object -> backup.patchVolume(object, Map.of("persistentVolumeReclaimPolicy", "Retain")));
        return backup;
    }

    /** Creates the objects one by one, once the old namespace is gone. */
    void restore(String namespace) throws IOException {
        List<ObjectNode> copies = new ArrayList<>();
        for (ObjectNode object : objects) {
            Map<String, Object> claim = new HashMap<>(Map.of("namespace", namespace));
            Stream.of("uid", "resourceVersion").forEach(field -> claim.put(field, null));
            patchVolume(object, Map.of("claimRef", claim));
            copies.add(copy(object, namespace));
        }
        Path file = folder.resolve("restore.json");
        Files.writeString(file, Serialization.asJson(Map.of("apiVersion", "v1", "kind", "List", "items", copies)));
        // Velero restores this account before the pods that need it. Here Kubernetes creates it, which a busy one does
        // late.
        Patience.until(
                Backups.LIMIT,
                "the ServiceAccount default",
                () -> !kubectl.run("-n", namespace, "get", "serviceaccount/default", "--ignore-not-found")
                        .isBlank());
        // Velero downloads no OpenAPI schema either.
        kubectl.run("create", "--validate=false", "-f", file.toString());
    }

    /** Lets the volumes go with their claims again. */
    void expire() {
        objects.forEach(object -> patchVolume(object, Map.of("persistentVolumeReclaimPolicy", "Delete")));
    }

    private static ObjectNode copy(ObjectNode object, String namespace) {
        ObjectNode copy = object.deepCopy().without("status");
        ObjectNode metadata = copy.withObject("/metadata").retain("name", "labels", "annotations", "finalizers");
        metadata.put("namespace", namespace);
        metadata.withObject("/labels")
                .put("velero.io/backup-name", "nightly")
                .put("velero.io/restore-name", "nightly-1");
        switch (copy.path("kind").asString()) {
            case "Pod" -> copy.withObject("/spec").remove(List.of("nodeName", "priority"));
            case "PersistentVolumeClaim" ->
                metadata.withObject("/annotations")
                        .remove(List.of("pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller"));
            case "Service" -> {
                if (!copy.at("/spec/clusterIP").asString().equals("None")) {
                    copy.withObject("/spec").remove(List.of("clusterIP", "clusterIPs"));
                }
            }
            default -> {}
        }
        return copy;
    }

    private void patchVolume(ObjectNode object, Map<String, Object> spec) {
        if (object.path("spec").has("volumeName")) {
            kubectl.run(
                    "patch",
                    "pv",
                    object.at("/spec/volumeName").asString(),
                    "--type=merge",
                    "-p",
                    new ObjectMapper().valueToTree(Map.of("spec", spec)).toString());
        }
    }
}
