package com.gomomento.valkey.operator.kubernetes.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.Validity;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.JournalStatus;
import com.gomomento.valkey.operator.core.backup.JournalTimes;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.OwnedDirectives;
import com.gomomento.valkey.operator.core.declare.SharedConfig;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.load.Findings;
import com.gomomento.valkey.operator.core.load.Reading;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ServerModule;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ExternalAddress;
import com.gomomento.valkey.operator.core.rollout.Report;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares the shipped schemas with the code. The integration tests check them in a real API server. */
class SchemaTest {
    private static final Span SPAN = new Span(Instant.EPOCH, Instant.EPOCH.plusSeconds(1));

    /** Fields in the schemas that this version doesn't read. They are for people. */
    private static final List<String> NOT_READ = List.of(
            "status.ready",
            "status.targetSpec",
            "status.nextSteps",
            "status.selector",
            "status.location",
            "status.conditions[0].lastTransitionTime",
            "status.conditions[0].observedGeneration",
            "status.utilization.");

    /** It is dropped without an error if it is wrong. {@link StoredSpecFieldsTest} compares it with the schema. */
    private static final String STORED_SPEC = "status.specInForce";

    /** A status with a value in every other field. */
    static final ClusterStatus STATUS = ClusterStatus.builder(ClusterState.ACTIVE, 1)
            .conditions(List.of(new ClusterStatus.Condition("Ready", true, "Ready", "")))
            .shards(1)
            .nodes(List.of(new ClusterStatus.Node(
                    new NodeName("a-00000"),
                    new ShardId(0),
                    Optional.of(Role.PRIMARY),
                    Lifecycle.ACTIVE,
                    true,
                    "0-16383")))
            .readyNodes(1)
            .desiredNodes(1)
            .slotsAssigned(16384)
            .version(Optional.of("9.1.2"))
            .endpoint("a.b.svc.cluster.local:6379")
            .external(Optional.of(
                    new ExternalAddress("203.0.113.7", "a.example.com:32000", "*.example.com A 203.0.113.7")))
            .backup(Optional.of(new BackupSummary(
                    Optional.of(Instant.EPOCH),
                    Optional.of("nightly"),
                    Optional.of(Instant.EPOCH),
                    Optional.of(Instant.EPOCH),
                    Optional.of(Instant.EPOCH),
                    Optional.of(new JournalStatus(
                            "s3://b/journal_u", Optional.of(new JournalTimes(SPAN, List.of(SPAN))), "behind")))))
            .certificate(Optional.of(new Validity(Instant.EPOCH, Instant.EPOCH.plusSeconds(1))))
            .config(Optional.of(new AppliedConfig(
                    new SharedConfig(
                            "small",
                            "valkey",
                            new Catalog.Image(
                                    "valkey:9",
                                    "9.1.2",
                                    List.of(new ServerModule("json", "/json.so", List.of("a: b")))),
                            Optional.of("1"),
                            Optional.of("1Gi"),
                            new TreeMap<>(Map.of("save", "")),
                            Optional.of(new Exporter(
                                    "exporter:1",
                                    "100m",
                                    "64Mi",
                                    Optional.of(new Exporter.Login("metrics", "login", "password")))),
                            new TreeMap<>(Map.of("ValkeyConfig/small", "0123456789abcdef")),
                            List.of(new Sidecar(
                                    "proxy", "proxy:1", List.of(), List.of(), List.of(), List.of(), "100m", "64Mi",
                                    List.of())),
                            Optional.of(CpuLimit.NONE)),
                    AppliedConfig.Phase.UPDATING,
                    List.of("ValkeyConfig/small"))))
            .binding(Optional.of("a-app"))
            .unusedVolumes(List.of(new UnusedVolume(
                    "a-00001-00002", new ShardId(0), UnusedVolume.Writes.NONE, Optional.of(Instant.EPOCH))))
            .restoreRequest(Optional.of(new RestoreRequest(
                    "nightly uid 1970-01-01T00:00:00Z",
                    RestoreRequest.State.BACKING_UP,
                    "backing up",
                    Optional.of(Instant.EPOCH),
                    Optional.of("before"),
                    "abc",
                    1)))
            .fill(Optional.of(fill(MoverUser.RESTORE)))
            .build();

    private static Fill fill(MoverUser user) {
        return new Fill(
                user,
                Optional.of(new Fill.Lost(SlotSet.share(0, 3).plus(SlotSet.of(9000)), List.of(new ShardId(0)))),
                Fill.State.RUNNING,
                "restoring",
                Optional.of("nightly"),
                new Fill.Attempt(2, "abc", 1, Optional.of(Instant.EPOCH)),
                new MoverReport.Progress(1, 2, 3, 4, 5, Optional.of(Instant.EPOCH), 6),
                Optional.of(new Fill.InPlace(
                        new Store(new Store.Volume("backups"), Optional.of("mover")),
                        Optional.of("uid"),
                        "before",
                        Optional.of(Instant.EPOCH))));
    }

    @Test
    void hasOneFileAKind() throws IOException {
        try (Stream<Path> files = Files.list(Schema.FOLDER)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(Arrays.stream(ValkeyKind.values())
                            .map(kind -> kind.plural() + ".yaml")
                            .toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void namesTheKindAsTheCodeDoes(ValkeyKind kind) {
        JsonNode spec = Schema.of(kind).definition().path("spec");

        assertThat(spec.path("group").asString()).isEqualTo(ValkeyKind.GROUP);
        assertThat(spec.path("scope").asString()).isEqualTo(kind.namespaced() ? "Namespaced" : "Cluster");
        assertThat(spec.at("/names/kind").asString()).isEqualTo(kind.kind());
        assertThat(spec.at("/names/plural").asString()).isEqualTo(kind.plural());
        assertThat(spec.path("versions")).hasSize(1);
        assertThat(spec.at("/versions/0/name").asString()).isEqualTo(ValkeyKind.VERSION);
    }

    @ParameterizedTest
    @CsvSource({
        "CLUSTER, 'State, Shards, Replicas, Ready, Version, Age, Desired Shards', 'Config, Message'",
        "NODE, 'Cluster, Shard, Role, Lifecycle, IP, Age, Image', 'CPU%, Memory%, Ops/s, Sampled'",
        "IMAGE, 'Repository, Tag, Version, Age', 'Digest'",
        "CONFIG, 'Base, Image, CPU, Memory, Updated, Rollout, Age', 'Message'",
        "ROLE, 'Age', ''",
        "BACKUP, 'Cluster, State, Keys, Bytes, Age', 'Taken, Location, Message'",
    })
    void printsTheseColumns(ValkeyKind kind, String always, String wide) {
        assertThat(columns(kind, 0)).isEqualTo(always);
        assertThat(columns(kind, 1)).isEqualTo(wide);
    }

    @ParameterizedTest
    @EnumSource
    void describesEveryField(ValkeyKind kind) {
        Schema schema = Schema.of(kind);

        assertThat(schema.sections())
                .contains("spec")
                .allSatisfy(section -> assertThat(schema.undescribed(section)).isEmpty());
    }

    @Test
    void allowsTheWordsThatTheCodeKnows() {
        Schema cluster = Schema.of(ValkeyKind.CLUSTER);
        Schema node = Schema.of(ValkeyKind.NODE);
        Schema role = Schema.of(ValkeyKind.ROLE);

        assertThat(cluster.words("spec.acl[0].permissions[0].keys[0].access")).isEqualTo(Words.KEY_ACCESS.keySet());
        assertThat(cluster.words("spec.placement.zoneSpread")).isEqualTo(Words.ZONE_SPREAD.keySet());
        assertThat(cluster.words("spec.failover.onNodeLoss")).isEqualTo(FailoverFields.ON_NODE_LOSS.keySet());
        assertThat(cluster.words("spec.storage.fsync")).isEqualTo(StorageFields.FSYNC.keySet());
        assertThat(cluster.words("spec.storage.whenDeleted")).isEqualTo(StorageFields.WHEN_DELETED.keySet());
        assertThat(cluster.words("status.unusedVolumes[0].lostWrites")).isEqualTo(StorageFields.LOST_WRITES.keySet());
        assertThat(cluster.words("spec.resources.cpuLimit")).isEqualTo(Words.CPU_LIMITS.keySet());
        assertThat(cluster.words("spec.disruptionBudget")).isEqualTo(Words.MANAGED.keySet());
        assertThat(cluster.words("spec.networkPolicy")).isEqualTo(Words.MANAGED.keySet());
        assertThat(cluster.words("spec.authentication")).isEqualTo(Words.AUTHENTICATION.keySet());
        assertThat(cluster.words("status.state")).isEqualTo(Words.STATES.keySet());
        assertThat(cluster.words("status.nodes[0].role")).isEqualTo(Words.ROLES.keySet());
        assertThat(cluster.words("status.nodes[0].lifecycle")).isEqualTo(Words.LIFECYCLES.keySet());
        assertThat(cluster.words("status.conditions[0].status")).containsAll(Words.CONDITION_STATUS.keySet());
        assertThat(node.words("status.role")).isEqualTo(Words.ROLES.keySet());
        assertThat(node.words("status.lifecycle")).isEqualTo(Words.LIFECYCLES.keySet());
        assertThat(role.words("spec.categories[0].access")).isEqualTo(Words.RULE_ACCESS.keySet());
        assertThat(role.words("spec.commands[0].access")).isEqualTo(Words.RULE_ACCESS.keySet());
    }

    /** The same code reads the users of a cluster and of a ValkeyConfig. The name of a Secret belongs to one cluster, so only that has {@code secret}. */
    @Test
    void hasTheSameRulesForUsersInAClusterAndInAConfig() {
        String acl = "/schema/openAPIV3Schema/properties/spec/properties/acl/items";

        JsonNode ofCluster = Schema.of(ValkeyKind.CLUSTER).version().at(acl).deepCopy();
        ((ObjectNode) ofCluster.get("properties")).remove("secret");

        assertThat(Schema.of(ValkeyKind.CONFIG).version().at(acl)).isNotEmpty().isEqualTo(ofCluster);
    }

    @Test
    void refusesTheDirectivesThatTheCodeRefuses() throws IOException {
        SortedSet<String> owned = new TreeSet<>(OwnedDirectives.NAMES);
        owned.removeAll(OwnedDirectives.IGNORED);
        OwnedDirectives.PREFIXES.forEach(prefix -> owned.add(prefix + ".*"));

        List<SortedSet<String>> lists = Pattern.compile("\\(\\?i\\)\\^\\(([^()]+)\\)\\$")
                .matcher(Files.readString(Path.of("../deploy/operator.yaml")))
                .results()
                .map(match ->
                        (SortedSet<String>) new TreeSet<>(List.of(match.group(1).split("[|]"))))
                .toList();

        assertThat(lists).isEqualTo(List.of(owned));
    }

    @Test
    void reservesWhatTheCodeReserves() {
        String text = Schema.of(ValkeyKind.CLUSTER).text();

        assertThat(text)
                .contains("''" + InternalUsers.OPERATOR + "'', ''" + InternalUsers.REPLICATION + "''")
                .contains("self >= " + Storage.LEAST_BYTES)
                .contains("!name.startsWith('" + SpecResolver.RESERVED_PREFIX + "')")
                .contains("self.metadata.name.size() <= " + SpecResolver.MAX_NAME_LENGTH);
    }

    /** Gives each field in turn a value of the wrong type. Reading the object must then report an error. */
    @ParameterizedTest
    @EnumSource
    void readsEveryFieldOfTheSchema(ValkeyKind kind) {
        Schema schema = Schema.of(kind);
        List<String> leaves = schema.sections().stream()
                // The status of a ValkeyConfig is only a report.
                .filter(section -> kind != ValkeyKind.CONFIG || section.equals("spec"))
                .flatMap(section -> schema.leaves(section).keySet().stream())
                .filter(path -> NOT_READ.stream().noneMatch(path::startsWith) && !path.startsWith(STORED_SPEC))
                .toList();

        assertThat(problem(kind, full(schema))).isEmpty();
        assertThat(leaves).isNotEmpty();
        for (String path : leaves) {
            CustomObject resource = full(schema, path.contains("caSecretRef") ? "caConfigMapRef" : "caSecretRef");
            putWrongType(resource, path);
            assertThat(problem(kind, resource))
                    .as(path)
                    .hasValueSatisfying(
                            sentence -> assertThat(sentence).startsWith(path + " is an object, allowed is "));
        }
    }

    @Test
    void writesOnlyFieldsOfTheSchema() {
        Map<String, Object> cluster = ResourceEncoder.clusterStatus(
                STATUS, full(Schema.of(ValkeyKind.CLUSTER)), Instant.parse("2026-11-30T12:00:00Z"));
        cluster.putAll(ResourceEncoder.formed(Instant.EPOCH));
        cluster.put("nextSteps", List.of("wait"));
        Map<String, Object> importing = new HashMap<>();
        BackupEncoder.addTo(importing, STATUS.withFill(Optional.of(fill(MoverUser.IMPORT))));
        cluster.put("import", importing.get("import"));
        Optional<Reading> reading = Optional.of(new Reading(1, 2, 3, 4));
        Findings findings = Findings.NONE.withBefore(reading).withAfter(reading).withFullCacheShards(Optional.of(1));
        cluster.putAll(ResourceEncoder.scale(Optional.of(new Scale(1, Optional.of(Instant.EPOCH), findings))));
        Map<String, Object> node = ResourceEncoder.nodeStatus(new NodeRecord.Status(
                Lifecycle.ACTIVE,
                Optional.of(Role.PRIMARY),
                Optional.of("uid"),
                Optional.of("10.0.0.1"),
                Optional.of(new NodeId("a".repeat(40)))));
        Map<String, Object> spec =
                ResourceEncoder.nodeSpec("a", new ShardId(0), 0, Optional.of(new NodeName("a-00001")));

        SortedSet<String> ofCluster = known(ValkeyKind.CLUSTER, "status");
        ofCluster.removeIf(path -> path.startsWith(STORED_SPEC));
        cluster.remove(StoredSpecFields.FIELD);
        SortedSet<String> written = new TreeSet<>(paths("status", cluster));
        for (MoverUser user : List.of(MoverUser.RESTORE, MoverUser.IMPORT)) {
            Map<String, Object> replaying = new HashMap<>();
            BackupEncoder.addTo(
                    replaying, STATUS.withFill(Optional.of(fill(user).from(Optional.of("@Latest")))));
            replaying.values().removeIf(Objects::isNull);
            written.addAll(paths("status", replaying));
        }
        assertThat(written).isEqualTo(ofCluster);
        List<ClusterKey> one = List.of(new ClusterKey("b", "a"));
        assertThat(paths("status", ResourceEncoder.configStatus(new Report(1, one, one, one, one))))
                .isEqualTo(known(ValkeyKind.CONFIG, "status"));
        assertThat(paths("status", node))
                .isEqualTo(known(ValkeyKind.NODE, "status").stream()
                        .filter(path -> !path.startsWith("status.utilization."))
                        .collect(Collectors.toCollection(TreeSet::new)));
        assertThat(paths("spec", spec)).isEqualTo(known(ValkeyKind.NODE, "spec"));
    }

    private static String columns(ValkeyKind kind, int priority) {
        List<String> names = new ArrayList<>();
        for (JsonNode column : Schema.of(kind).version().path("additionalPrinterColumns")) {
            if (column.path("priority").asInt() == priority) {
                names.add(column.path("name").asString());
            }
        }
        return String.join(", ", names);
    }

    @Test
    void readsTheStatusThatItWrites() {
        CustomObject cluster = full(Schema.of(ValkeyKind.CLUSTER));
        Map<String, Object> status = ResourceEncoder.clusterStatus(STATUS, cluster, Instant.EPOCH);

        assertThat(ResourceDecoder.clusterStatus(new CustomObject("b", "a", "u", 1, false, Map.of("status", status))))
                .contains(STATUS);
    }

    @Test
    void refusesTwoSourcesOfCas() {
        assertThat(problem(ValkeyKind.CLUSTER, full(Schema.of(ValkeyKind.CLUSTER), "")))
                .contains("spec.tls has caSecretRef and caConfigMapRef, allowed is one of them");
    }

    private static CustomObject full(Schema schema) {
        return full(schema, "caSecretRef");
    }

    /** Two fields of {@code spec.tls} exclude each other, so {@code without} names one to leave out. */
    private static CustomObject full(Schema schema, String without) {
        Map<String, Object> content = new TreeMap<>();
        for (String section : schema.sections()) {
            content.put(section, schema.example(section));
        }
        for (String fill : List.of("restore", "import")) {
            if (content.get("status") instanceof Map<?, ?> status && status.get(fill) instanceof Map<?, ?> fields) {
                Map<Object, Object> readable = new HashMap<>(fields);
                readable.put("slots", "0-99");
                Map<Object, Object> inPlace = new HashMap<>((Map<?, ?>) Objects.requireNonNull(fields.get("inPlace")));
                inPlace.put("location", "source,nightly,false,,;volume,backups");
                readable.put("inPlace", inPlace);
                Map<Object, Object> whole = new HashMap<>(status);
                whole.put(fill, readable);
                content.put("status", whole);
            }
        }
        if (content.get("spec") instanceof Map<?, ?> spec && spec.get("storage") instanceof Map<?, ?> storage) {
            Map<Object, Object> readable = new HashMap<>(storage);
            readable.put("size", "1Gi");
            Map<Object, Object> whole = new HashMap<>(spec);
            whole.put("storage", readable);
            content.put("spec", whole);
        }
        if (content.get("spec") instanceof Map<?, ?> spec && spec.containsKey("rollout")) {
            Map<Object, Object> whole = new HashMap<>(spec);
            whole.put("rollout", new HashMap<>(Map.of("maxClusters", "10%", "maxFailed", 1)));
            content.put("spec", whole);
        }
        if (content.get("spec") instanceof Map<?, ?> spec && spec.get("tls") instanceof Map<?, ?> tls) {
            tls.remove(without);
        }
        return new CustomObject("b", "a", "u", 1, false, content);
    }

    static Optional<String> problem(ValkeyKind kind, CustomObject resource) {
        return switch (kind) {
            case CLUSTER -> {
                Optional<String> spec = sentence(ResourceDecoder.cluster(resource));
                yield spec.isPresent() ? spec : sentence(ResourceDecoder.readClusterStatus(resource));
            }
            case NODE -> {
                Optional<String> node = sentence(ResourceDecoder.node(resource));
                yield node.isEmpty()
                                && ResourceDecoder.clusterNameOfNode(resource).isEmpty()
                        ? Optional.of("spec.clusterName is an object, allowed is text")
                        : node;
            }
            case CONFIG -> sentence(ResourceDecoder.config(resource));
            case BACKUP -> sentence(ResourceDecoder.backup(resource, Map.of()));
            case ROLE -> sentence(ResourceDecoder.role(resource));
            case IMAGE -> sentence(ResourceDecoder.image(resource));
        };
    }

    private static <T> Optional<String> sentence(Decoded<T> decoded) {
        return switch (decoded) {
            case Decoded.Usable<T> _ -> Optional.empty();
            case Decoded.Unusable<T>(String sentence) -> Optional.of(sentence);
        };
    }

    private static <T> Optional<String> sentence(Catalog.Entry<T> entry) {
        return switch (entry) {
            case Catalog.Usable<T> _ -> Optional.empty();
            case Catalog.Unusable<T>(String sentence) -> Optional.of(sentence);
        };
    }

    private static void putWrongType(CustomObject resource, String path) {
        Object at = resource.content();
        List<String> steps = Pattern.compile("[^.\\[\\]]+")
                .matcher(path)
                .results()
                .map(MatchResult::group)
                .toList();
        for (String step : steps.subList(0, steps.size() - 1)) {
            at = child(at, step);
        }
        put(at, steps.getLast());
    }

    private static Object child(Object parent, String step) {
        return switch (parent) {
            case Map<?, ?> map -> Optional.<Object>ofNullable(map.get(step)).orElseThrow();
            case List<?> list -> list.get(Integer.parseInt(step));
            default -> throw new AssertionError("nothing is under " + step);
        };
    }

    @SuppressWarnings("unchecked") // made by Schema.example
    private static void put(Object parent, String step) {
        switch (parent) {
            case Map<?, ?> map -> ((Map<String, Object>) map).put(step, Map.of());
            case List<?> list -> ((List<Object>) list).set(Integer.parseInt(step), Map.of());
            default -> throw new AssertionError("nothing is under " + step);
        }
    }

    private static SortedSet<String> known(ValkeyKind kind, String section) {
        return new TreeSet<>(Schema.of(kind).leaves(section).keySet());
    }

    private static SortedSet<String> paths(String path, Map<String, Object> json) {
        SortedSet<String> paths = new TreeSet<>();
        collect(path, Serialization.unmarshal(Serialization.asJson(json), JsonNode.class), paths);
        return paths;
    }

    private static void collect(String path, JsonNode json, SortedSet<String> paths) {
        if (json.isObject()) {
            json.properties().forEach(field -> collect(path + "." + field.getKey(), field.getValue(), paths));
        } else if (json.isArray()) {
            for (int index = 0; index < json.size(); index++) {
                collect(path + "[" + index + "]", json.path(index), paths);
            }
        } else {
            paths.add(path);
        }
    }
}
