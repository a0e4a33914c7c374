package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.docs.Guide;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The manifest of a production guide, with the names and sizes of {@link Specs} and with what the week has changed so far. */
record GuideSpecs(Guide guide, Specs specs) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CLUSTER = "ValkeyCluster";
    private static final String CONFIG = "ValkeyConfig";
    private static final String QUOTA = "ResourceQuota";
    private static final String PASSWORD = "password of the application";
    private static final double MEBIBYTE = 1 << 20;

    /** Returns the shape with which a guide's cluster begins its week. */
    static Shape shape(Guide guide) {
        Guide.Manifest manifest = guide.manifest();
        JsonNode spec = manifest.spec(CLUSTER);
        JsonNode labels = manifest.all("Namespace").getFirst().at("/metadata/labels");
        return new Shape(
                        Set.of(Feature.TWO_OPERATORS),
                        spec.path("shards").asInt(1),
                        spec.path("replicasPerShard").asInt(),
                        List.of())
                .with(Feature.STANDALONE, spec.path("mode").asString().equals("Standalone"))
                .with(Feature.USERS, spec.has("acl"))
                .with(Feature.TLS, spec.has("tls"))
                .with(Feature.VOLUMES, spec.has("storage"))
                .with(Feature.FSYNC_ALWAYS, spec.at("/storage/fsync").asString().equals("Always"))
                .with(Feature.BACKUPS, spec.has("backup"))
                .with(Feature.QUOTA, !manifest.all(QUOTA).isEmpty())
                .with(Feature.POD_SECURITY, labels.has("pod-security.kubernetes.io/enforce"));
    }

    /** Creates the shipped roles, and those of the manifest. Only the latter end with the scenario. */
    void createRoles(Scenario scenario) {
        Path shipped = scenario.bench().cluster().repository().resolve(Guide.ROLES);
        scenario.bench().kubectl().run("apply", "-f", shipped.toString());
        for (JsonNode role : manifest().all("ValkeyRole")) {
            scenario.make(ValkeyKind.ROLE, role.at("/metadata/name").asString(), map(role.path("spec")));
        }
    }

    /** Applies the namespace, the NetworkPolicies and the password, which no operation changes. */
    void applySurroundings(Scenario scenario) {
        for (String kind : List.of("Namespace", "NetworkPolicy")) {
            for (JsonNode object : manifest().all(kind)) {
                scenario.bench()
                        .client()
                        .resource(object.toString())
                        .forceConflicts()
                        .serverSideApply();
            }
        }
        scenario.secret(user().at("/passwordSecretRefs/0/name").asString(), Map.of("password", PASSWORD));
    }

    /** Returns the login of the guide's own user. */
    Door application(Door tester) {
        return tester.as(user().path("username").asString(), PASSWORD);
    }

    Map<String, Object> image() {
        return map(manifest().spec("ValkeyImage"));
    }

    Map<String, Object> config(Map<String, Object> local) {
        Map<String, Object> spec = map(manifest().spec(CONFIG));
        spec.putAll(local);
        return spec;
    }

    /** The guide's users stay beside the week's, and of its backups only the store changes. */
    Map<String, Object> cluster(Map<String, Object> local) {
        ObjectNode spec = manifest().spec(CLUSTER);
        local.forEach((field, value) -> {
            JsonNode node = JSON.valueToTree(value);
            switch (field) {
                case "acl" -> node.forEach(spec.withArrayProperty(field)::add);
                case "backup" -> spec.withObjectProperty(field).set("store", node.required("store"));
                case "tls", "storage" -> spec.withObjectProperty(field).setAll((ObjectNode) node);
                default -> spec.set(field, node);
            }
        });
        return map(spec);
    }

    /** Scales the quota to the local size of a server. It grows on a day that needs more than the guide's servers and their spare. */
    ResourceQuota quota(int servers) {
        Guide.Manifest manifest = manifest();
        double growth = Math.max(1, servers / (shape(guide).pods() + 1.0));
        double volume = new Quantity(specs.volumeSize()).getNumericalAmount().doubleValue();
        ResourceQuota quota = JSON.convertValue(manifest.all(QUOTA).getFirst(), ResourceQuota.class);
        quota.getSpec().getHard().replaceAll((name, shipped) -> {
            double amount = growth * shipped.getNumericalAmount().doubleValue();
            return switch (name) {
                case "requests.cpu" ->
                    rounded(amount / manifest.amount(CONFIG, "/resources/cpu") * specs.serverMillicores(), "m");
                case "requests.memory" ->
                    rounded(amount / manifest.amount(CONFIG, "/resources/memory") * specs.memoryMebibytes(), "Mi");
                case "requests.storage" ->
                    rounded(Math.ceil(amount / manifest.amount(CLUSTER, "/storage/size")) * volume / MEBIBYTE, "Mi");
                default -> rounded(amount, "");
            };
        });
        return quota;
    }

    private static Quantity rounded(double amount, String unit) {
        long whole = (long) Math.ceil(amount);
        return new Quantity(whole + unit);
    }

    private JsonNode user() {
        return manifest().spec(CLUSTER).at("/acl/0");
    }

    private Guide.Manifest manifest() {
        return guide.manifest(specs.namespace(), specs.name());
    }

    private static Map<String, Object> map(JsonNode spec) {
        return JSON.convertValue(spec, new TypeReference<Map<String, Object>>() {});
    }
}
