package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.LoginOptions;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.declare.SecretTemplate;
import com.gomomento.valkey.operator.core.declare.Selector;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ServerModule;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads custom resources into the core's types. The API server has checked them, but perhaps against an older schema.
 * So every field is checked again, and an unreadable one gives a sentence for people.
 */
public final class ResourceDecoder {

    /** Why a ValkeyNode of v0.6 can't be read. */
    public static final String NODE_OF_V06 =
            "Momento's operator made it, and only a cluster with its finalizer valkey.gomomento.com/cleanup is adopted";

    private ResourceDecoder() {}

    /**
     * Reads a ValkeyCluster. If its {@code status.formedAt} can't be read, the whole cluster is unreadable. Otherwise
     * it would look like a cluster that never served, and the operator would form it again over its data (invariant
     * S17).
     */
    public static Decoded<ClusterDeclaration> cluster(CustomObject resource) {
        return read(resource, ResourceDecoder::readCluster);
    }

    /** The published status of a ValkeyCluster. Empty if there is none or this version can't read it. */
    public static Optional<ClusterStatus> clusterStatus(CustomObject resource) {
        return switch (readClusterStatus(resource)) {
            case Decoded.Usable<Optional<ClusterStatus>>(Optional<ClusterStatus> value) -> value;
            case Decoded.Unusable<Optional<ClusterStatus>> _ -> Optional.empty();
        };
    }

    /** Like {@link #clusterStatus}, but with the reason if the status can't be read. */
    static Decoded<Optional<ClusterStatus>> readClusterStatus(CustomObject resource) {
        return read(
                resource,
                (_, root) -> readClusterStatus(root.object("status"))
                        .map(status -> status.withSpecInForce(StoredSpecFields.read(resource))));
    }

    /** Reads a ValkeyNode. */
    public static Decoded<NodeRecord> node(CustomObject resource) {
        return read(resource, ResourceDecoder::readNode);
    }

    /** The name of the ValkeyCluster in a ValkeyNode's spec. Empty if it can't be read. */
    public static Optional<String> clusterNameOfNode(CustomObject resource) {
        Decoded<String> name = read(resource, (_, root) -> root.object("spec").requiredText("clusterName"));
        return switch (name) {
            case Decoded.Usable<String>(String value) -> Optional.of(value);
            case Decoded.Unusable<String> _ -> Optional.empty();
        };
    }

    /** Reads a ValkeyBackup. It needs the object's {@code metadata}, which a {@link CustomObject} does not keep. */
    public static Decoded<Backup> backup(CustomObject resource, Map<String, Object> metadata) {
        return read(resource, (object, root) -> BackupDecoder.backup(object, Fields.root(metadata), root));
    }

    /** Reads a ValkeyConfig. */
    public static Catalog.Entry<Catalog.Config> config(CustomObject resource) {
        return entry(read(
                resource,
                (object, root) -> readConfig(root.object("spec"))
                        .withRollout(RolloutFields.limits(root.object("spec")))
                        .withSidecars(SidecarFields.declared(root.object("spec")))
                        .withCpuLimit(OverrideFields.cpuLimit(root.object("spec")))
                        .withOverrides(OverrideFields.allowed(root.object("spec")))
                        .withAuthentication(root.object("spec").word("authentication", Words.AUTHENTICATION))
                        .withDefaultSince(OverrideFields.defaultSince(root))
                        .withGeneration(object.generation())));
    }

    /** Reads a ValkeyImage. */
    public static Catalog.Entry<Catalog.Image> image(CustomObject resource) {
        return entry(read(resource, (_, root) -> readImage(root.object("spec"))));
    }

    /** Reads a ValkeyRole. */
    public static Catalog.Entry<Catalog.AccessRole> role(CustomObject resource) {
        return entry(read(resource, (_, root) -> readRole(root.object("spec"))));
    }

    private static <T> Decoded<T> read(CustomObject resource, BiFunction<CustomObject, Fields, T> reader) {
        return decode(() -> reader.apply(resource, Fields.root(resource.content())));
    }

    private static <T> Decoded<T> decode(Supplier<T> reader) {
        try {
            return new Decoded.Usable<>(reader.get());
        } catch (UnreadableFieldException | IllegalArgumentException e) {
            // The core's types check their values, so this object has a value they don't accept.
            return new Decoded.Unusable<>(
                    Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName()));
        }
    }

    private static <T> Catalog.Entry<T> entry(Decoded<T> decoded) {
        return switch (decoded) {
            case Decoded.Usable<T>(T value) -> new Catalog.Usable<>(value);
            case Decoded.Unusable<T>(String sentence) -> new Catalog.Unusable<>(sentence);
        };
    }

    private static ClusterDeclaration readCluster(CustomObject object, Fields root) {
        Fields spec = root.object("spec");
        Fields placement = spec.object("placement");
        return ClusterDeclaration.builder(
                        new ClusterKey(object.namespace(), object.name()),
                        object.uid(),
                        OverrideFields.configRef(root),
                        ShardFields.of(object).inForce(),
                        ShardFields.replicas(spec))
                .generation(object.generation())
                .deleting(object.deleting())
                .formedAt(root.object("status").time("formedAt"))
                .acl(spec.objects("acl").stream()
                        .map(user -> readUser(user, OverrideFields.template(user.object("secret"))))
                        .toList())
                .tlsSecret(readTlsSecret(spec))
                .zones(placement.texts("zones"))
                .zoneSpread(placement.word("zoneSpread", Words.ZONE_SPREAD))
                .nodeSelector(placement.textMap("nodeSelector"))
                .tolerations(placement.objects("tolerations").stream()
                        .map(ResourceDecoder::readToleration)
                        .toList())
                .podAnnotations(spec.textMap("podAnnotations"))
                .paused(spec.flag("paused"))
                .hibernate(spec.flag("hibernate"))
                .tls(new Tls(
                        spec.object("tls").word("clientAuth", Words.CLIENT_AUTH).orElse(Tls.ClientAuth.NONE),
                        spec.object("tls").flag("certificateUsers")))
                .podOptions(PodFields.options(spec))
                .reach(ReachFields.of(spec))
                .caSource(TlsFields.caSource(spec))
                .storage(StorageFields.of(spec))
                .failover(FailoverFields.of(spec))
                .overrides(OverrideFields.overrides(spec))
                .password(OverrideFields.password(spec))
                .authentication(spec.word("authentication", Words.AUTHENTICATION))
                .managedBudget(spec.word("disruptionBudget", Words.MANAGED).orElse(true))
                .managedNetworkPolicy(spec.word("networkPolicy", Words.MANAGED))
                .addresses(spec.word("addresses", Words.ADDRESSES))
                .conventions(PodFields.conventions(spec))
                .backup(BackupFields.backup(spec))
                .moverResources(BackupFields.moverResources(spec))
                .moverAnnotations(spec.object("mover").textMap("podAnnotations"))
                .bootstrap(BackupFields.bootstrap(spec))
                .build();
    }

    /**
     * Returns the TLS Secret's name. An empty {@code tls} is an error: the user wants TLS, so the cluster must not run
     * without it.
     */
    private static Optional<String> readTlsSecret(Fields spec) {
        return spec.has("tls") ? Optional.of(spec.object("tls").requiredText("secretRef")) : Optional.empty();
    }

    private static List<UserDeclaration> readUsers(Fields spec) {
        return spec.objects("acl").stream()
                .map(user -> readUser(user, SecretTemplate.NONE))
                .toList();
    }

    private static UserDeclaration readUser(Fields user, SecretTemplate secret) {
        // Applications read a Secret at their start, so its password rotates as that of the user default does.
        boolean hasSecret = secret.name().isPresent();
        long grace = user.wholeNumber("passwordGracePeriodSeconds")
                .orElse(hasSecret ? Password.GENERATED.gracePeriodSeconds() : 0);
        return new UserDeclaration(
                user.requiredText("username"),
                user.texts("passwordHashes"),
                user.objects("permissions").stream()
                        .map(permission -> new UserDeclaration.Permission(
                                permission.requiredText("roleRef"),
                                permission.objects("keys").stream()
                                        .map(key -> new UserDeclaration.KeyPattern(
                                                key.requiredText("pattern"),
                                                key.word("access", Words.KEY_ACCESS)
                                                        .orElse(UserDeclaration.KeyAccess.READWRITE)))
                                        .toList(),
                                permission.texts("channels")))
                        .toList(),
                user.objects("passwordSecretRefs").stream()
                        .map(ResourceDecoder::readSecretKey)
                        .toList(),
                !user.has("enabled") || user.flag("enabled"),
                LoginOptions.DEFAULT
                        .withNoPassword(user.flag("noPassword"))
                        .withGracePeriodSeconds(grace)
                        .withKeepConnections(
                                user.has("keepConnections") ? user.flag("keepConnections") : hasSecret && grace > 0),
                secret);
    }

    static UserDeclaration.SecretKey readSecretKey(Fields secret) {
        return new UserDeclaration.SecretKey(
                secret.requiredText("name"), secret.text("key").orElse(SecretText.PASSWORD_KEY));
    }

    private static Toleration readToleration(Fields toleration) {
        return new Toleration(
                toleration.text("key"),
                toleration.text("operator"),
                toleration.text("value"),
                toleration.text("effect"),
                toleration.wholeNumber("tolerationSeconds"));
    }

    private static Optional<ClusterStatus> readClusterStatus(Fields status) {
        if (!status.has("state")) {
            return Optional.empty();
        }
        return Optional.of(ClusterStatus.builder(
                        status.requiredWord("state", Words.STATES),
                        status.wholeNumber("observedGeneration").orElse(0))
                .message(status.text("message").orElse(""))
                .conditions(status.objects("conditions").stream()
                        .map(ResourceDecoder::readCondition)
                        .toList())
                .shards(status.integer("shards").orElse(0))
                .nodes(status.objects("nodes").stream()
                        .map(ResourceDecoder::readNodeLine)
                        .toList())
                .readyNodes(status.integer("readyNodes").orElse(0))
                .desiredNodes(status.integer("desiredNodes").orElse(0))
                .slotsAssigned(status.integer("slotsAssigned").orElse(0))
                .version(status.text("version"))
                .endpoint(status.text("endpoint").orElse(""))
                .external(ReachFields.address(status))
                .certificate(TlsFields.certificate(status))
                .binding(status.object("binding").text("name"))
                .unusedVolumes(StorageFields.unused(status))
                .config(RolloutFields.applied(status))
                .backup(BackupDecoder.summary(status))
                .fill(BackupDecoder.fill(status))
                .restoreRequest(BackupDecoder.request(status))
                .awaitingSince(status.objects("conditions").stream()
                        .filter(condition -> isAwaiting(readCondition(condition)))
                        .findFirst()
                        .flatMap(condition -> condition.time("lastTransitionTime")))
                .build());
    }

    private static boolean isAwaiting(ClusterStatus.Condition condition) {
        return condition.type().equals(ClusterStatus.STALLED) && !condition.holds();
    }

    private static ClusterStatus.Condition readCondition(Fields condition) {
        return new ClusterStatus.Condition(
                condition.requiredText("type"),
                condition.requiredWord("status", Words.CONDITION_STATUS),
                condition.text("reason").orElse(""),
                condition.text("message").orElse(""));
    }

    private static ClusterStatus.Node readNodeLine(Fields node) {
        return new ClusterStatus.Node(
                new NodeName(node.requiredText("name")),
                new ShardId(node.requiredInteger("shard")),
                node.word("role", Words.ROLES),
                node.requiredWord("lifecycle", Words.LIFECYCLES),
                node.flag("ready"),
                node.text("slots").orElse(""));
    }

    private static NodeRecord readNode(CustomObject object, Fields root) {
        Fields spec = root.object("spec");
        if (spec.has("shardIndex") && !spec.has("shard")) {
            throw new UnreadableFieldException(NODE_OF_V06);
        }
        return new NodeRecord(
                new NodeName(object.name()),
                object.uid(),
                object.deleting(),
                new ShardId(spec.requiredInteger("shard")),
                spec.requiredInteger("ordinal"),
                spec.text("replaces").map(NodeName::new),
                readNodeStatus(root.object("status")));
    }

    private static NodeRecord.Status readNodeStatus(Fields status) {
        return new NodeRecord.Status(
                status.word("lifecycle", Words.LIFECYCLES).orElse(NodeRecord.Status.NEW.lifecycle()),
                status.word("role", Words.ROLES),
                status.text("podUID"),
                status.text("podIP"),
                status.text("nodeId").map(NodeId::new));
    }

    private static Catalog.Config readConfig(Fields spec) {
        Fields resources = spec.object("resources");
        return new Catalog.Config(
                        spec.text("baseRef"),
                        spec.text("imageRef"),
                        resources.scalar("cpu"),
                        resources.scalar("memory"),
                        spec.scalarMap("valkey"))
                .withAcl(spec.has("acl") ? Optional.of(readUsers(spec)) : Optional.empty())
                .withExporter(PodFields.exporter(spec))
                .withRestrictions(new Restrictions(
                        spec.has("namespaceSelector")
                                ? Optional.of(readSelector(spec.object("namespaceSelector")))
                                : Optional.empty(),
                        spec.integer("maxShards"),
                        spec.integer("maxReplicasPerShard")));
    }

    /** Reads a label selector, which has {@code matchLabels} and {@code matchExpressions}. */
    public static Decoded<Selector> selector(Map<String, Object> selector) {
        return decode(() -> readSelector(Fields.root(selector)));
    }

    private static Selector readSelector(Fields selector) {
        return new Selector(Stream.concat(
                        selector.textMap("matchLabels").entrySet().stream()
                                .map(label -> new Selector.Requirement(
                                        label.getKey(), Selector.Operator.IN, List.of(label.getValue()))),
                        selector.objects("matchExpressions").stream()
                                .map(term -> new Selector.Requirement(
                                        term.requiredText("key"),
                                        term.requiredWord("operator", Words.SELECTOR_OPERATORS),
                                        term.texts("values"))))
                .toList());
    }

    /** Reads a ValkeyImage's spec. A digest wins over a tag, because it names exactly one image. */
    private static Catalog.Image readImage(Fields spec) {
        String repository = spec.requiredText("repository");
        Optional<String> byTag = spec.text("tag").map(tag -> repository + ":" + tag);
        Optional<String> byDigest = spec.text("digest").map(digest -> repository + "@" + digest);
        String reference = byDigest.or(() -> byTag)
                .orElseThrow(() -> new UnreadableFieldException("spec has neither tag nor digest; set one of them"));
        return new Catalog.Image(reference, spec.requiredText("version"), readModules(spec));
    }

    static List<ServerModule> readModules(Fields image) {
        return image.objects("modules").stream()
                .map(module -> new ServerModule(
                        module.requiredText("name"), module.requiredText("path"), module.scalars("args")))
                .toList();
    }

    private static Catalog.AccessRole readRole(Fields spec) {
        return new Catalog.AccessRole(
                readRules(spec, "categories", rule -> rule.requiredText("name")),
                readRules(spec, "commands", ResourceDecoder::readCommand));
    }

    private static List<Catalog.AccessRule> readRules(Fields spec, String list, Function<Fields, String> name) {
        return spec.objects(list).stream()
                .map(rule -> new Catalog.AccessRule(name.apply(rule), rule.requiredWord("access", Words.RULE_ACCESS)))
                .toList();
    }

    private static String readCommand(Fields rule) {
        String name = rule.requiredText("name");
        return rule.text("subcommand")
                .map(subcommand -> name + "|" + subcommand)
                .orElse(name);
    }
}
