package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.declare.AllowedOverrides;
import com.gomomento.valkey.operator.core.declare.Authentication;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.Overrides;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.SecretTemplate;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Secrecy;
import com.gomomento.valkey.operator.sim.kubernetes.BusPolicies;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.OwnFields;
import com.gomomento.valkey.operator.sim.kubernetes.Restores;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Users who have only a ValkeyCluster, in worlds with {@link Trait#ONE_OBJECT} or {@link Trait#SHORT_MANIFEST}. They change its own fields, and leave a chart. */
final class OneObjectUsers {

    static final AllowedOverrides ALLOWED = new AllowedOverrides(Optional.of("1"), Optional.empty(), List.of("*"));

    private static final int CHANGES = 3;

    /** The grace period ends within a world's time limit, and outlasts most of its faults. */
    private static final long GRACE_SECONDS = 60;

    /** The user needs this long to read why no pod is created. */
    private static final long NARROW_MILLIS = 3_000;

    private final World world;
    private final Map<ClusterKey, OwnFields> asked = new HashMap<>();

    OneObjectUsers(World world) {
        this.world = world;
    }

    /** Plans all changes. They have dice of their own, so that the rest of the world draws what it would draw without them. */
    void begin() {
        Scenario scenario = world.scenario();
        if (scenario.has(Trait.SHORT_MANIFEST)) {
            openAndClose(new Dice(scenario.seed() ^ 0xc105ed));
        }
        if (!scenario.has(Trait.ONE_OBJECT)) {
            return;
        }
        Dice dice = new Dice(scenario.seed() ^ 0x0b1ec7);
        Password password = new Password(Optional.empty(), dice.chance(750) ? GRACE_SECONDS : 0, SecretTemplate.NONE);
        OwnFields.Chart neighbour = scenario.seed() % 3 == 2 ? OwnFields.Chart.OF_APPLICATION : OwnFields.Chart.GONE;
        for (Scenario.ClusterPlan plan : scenario.clusters()) {
            boolean moves = plan.data().bootstrap().isPresent();
            asked.put(
                    plan.key(),
                    new OwnFields(
                            Optional.of(World.config(plan.version())),
                            Overrides.NONE,
                            Optional.of(password),
                            true,
                            Optional.empty(),
                            moves ? OwnFields.Chart.SELECTS_PODS : neighbour));
            if (moves) {
                world.timeline().after(Math.min(NARROW_MILLIS, scenario.healMillis()), () -> {
                    edit(
                            plan.key(),
                            "narrows the selector of the old chart of",
                            own -> own.with(OwnFields.Chart.HAS_NAMES));
                    uninstallChart(plan.key());
                });
            }
        }
        for (int i = 0; i < CHANGES; i++) {
            sometime(dice, this::change);
        }
        if (dice.chance(250)) {
            sometime(
                    dice,
                    (cluster, _) ->
                            edit(cluster, "names another user for", own -> own.with(new PodIds(1001, 1001, 1001))));
        }
        // Without a budget, a drain may evict all copies of a shard. The manual warns of that.
        if (dice.chance(250)
                && scenario.happenings().stream()
                        .noneMatch(happening -> happening.kind() == Happening.Kind.DRAIN_MACHINE)) {
            sometime(dice, (cluster, _) -> edit(cluster, "wants no budget for", own -> own.withBudget(false)));
        }
        if (dice.chance(400)) {
            sometime(dice, (cluster, _) -> edit(cluster, "renames the Secret of", own -> renamed(own, cluster)));
        }
    }

    private static OwnFields renamed(OwnFields own, ClusterKey cluster) {
        SecretTemplate secret = new SecretTemplate(Optional.of(cluster.name() + "-other-app"), Metadata.NONE);
        return own.password()
                .map(password -> own.with(new Password(password.secretRef(), password.gracePeriodSeconds(), secret)))
                .orElse(own);
    }

    private void openAndClose(Dice dice) {
        BusPolicies policies =
                world.api().restores().flatMap(Restores::busPolicies).orElseThrow();
        for (int i = world.scenario().clusters().isEmpty() ? 0 : dice.below(3); i > 0; i--) {
            sometime(dice, (_, own) -> policies.denyAll(own.chance(500)));
        }
        for (int i = 0; i < CHANGES && !world.scenario().clusters().isEmpty(); i++) {
            sometime(dice, (cluster, own) -> {
                Optional<Authentication> field = own.pick(List.of(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Authentication.NONE),
                        Optional.of(Authentication.REQUIRED)));
                if (own.chance(150)) {
                    world.trace().tell("user", "replaces the annotations of " + cluster.name());
                    world.api()
                            .get(ObjectKey.cluster(cluster))
                            .ifPresent(stored -> world.api()
                                    .restores()
                                    .orElseThrow()
                                    .annotate(stored.uid(), Password.IMPLIED, Optional.empty()));
                }
                edit(
                        cluster,
                        "writes no password and authentication " + field + " in",
                        fields -> fields.withoutPassword(field));
            });
        }
    }

    /** In some worlds, the ValkeyConfigs have {@code authentication: None} until their first edit. */
    Content.Config addTo(Content.Config first) {
        Catalog.Config config = first.config();
        return world.scenario().has(Trait.SHORT_MANIFEST) && world.scenario().seed() % 2 == 0
                ? new Content.Config(config.withAuthentication(Optional.of(Authentication.NONE)))
                : first;
    }

    /** Plans a change of one cluster for some time before the faults end. */
    void sometime(Dice dice, BiConsumer<ClusterKey, Dice> change) {
        ClusterKey cluster = dice.pick(world.scenario().clusters()).key();
        Dice own = dice.split();
        world.timeline()
                .after(
                        dice.between(0, Math.max(1, world.scenario().healMillis() - 1)),
                        () -> change.accept(cluster, own));
    }

    /** Returns the spec with which a cluster is created, or created again from Git. */
    DataSpec addTo(DataSpec data, ClusterKey cluster) {
        return data.with(asked.getOrDefault(cluster, data.own()));
    }

    private void uninstallChart(ClusterKey cluster) {
        boolean arrived = world.api()
                .get(ObjectKey.cluster(cluster))
                .flatMap(stored -> stored.cluster().status())
                .filter(OneObjectUsers::hasItsData)
                .isPresent();
        if (arrived) {
            edit(cluster, "uninstalls the old chart of", own -> own.with(OwnFields.Chart.GONE));
        } else {
            world.timeline().after(2_000, () -> uninstallChart(cluster));
        }
    }

    /** A cluster that is created again on its volumes does not use its bootstrap. */
    private static boolean hasItsData(ClusterStatus status) {
        return status.fill()
                .map(fill -> !fill.isUnfinished())
                .orElseGet(() -> status.condition("StartedFromVolume").isPresent());
    }

    private void change(ClusterKey cluster, Dice dice) {
        OwnFields now = Objects.requireNonNull(asked.get(cluster));
        Password password = now.password().orElse(new Password(Optional.empty(), GRACE_SECONDS, SecretTemplate.NONE));
        switch (dice.below(8)) {
            case 0 ->
                override(
                        cluster,
                        Optional.empty(),
                        Optional.empty(),
                        Map.of("timeout", Integer.toString(3_600 + dice.below(9))));
            case 1 -> override(cluster, Optional.of(dice.pick(List.of("250m", "750m"))), Optional.empty(), Map.of());
            case 2 -> override(cluster, Optional.empty(), Optional.of(CpuLimit.NONE), Map.of("tcp-backlog", "499"));
            case 3 -> {
                override(cluster, Optional.of("64"), Optional.empty(), Map.of());
                long left = world.scenario().healMillis() - world.timeline().nowMillis();
                world.timeline()
                        .after(
                                Math.min(left, dice.between(500, 20_000)),
                                () -> edit(cluster, "removes the overrides of", own -> own.with(Overrides.NONE)));
            }
            case 4 -> writePassword(password.source(cluster).name(), dice);
            case 5 -> {
                String name = "own-" + cluster.name();
                writePassword(name, dice);
                Optional<UserDeclaration.SecretKey> other = password.secretRef().isPresent()
                        ? Optional.empty()
                        : Optional.of(new UserDeclaration.SecretKey(name, SecretText.PASSWORD_KEY));
                edit(
                        cluster,
                        "names another password for",
                        own -> own.with(new Password(other, password.gracePeriodSeconds(), password.secret())));
            }
            case 6 ->
                delete(ObjectKey.binding(
                        cluster, password.secret().name().orElse(Password.defaultBindingSecret(cluster))));
            default -> delete(ObjectKey.catalog(Kind.SECRET, Password.generatedSecret(cluster)));
        }
    }

    private void override(
            ClusterKey cluster, Optional<String> cpu, Optional<CpuLimit> limit, Map<String, String> directives) {
        Overrides overrides = new Overrides(cpu, Optional.empty(), limit, new TreeMap<>(directives));
        edit(cluster, "asks for " + overrides + " in", own -> own.with(overrides));
    }

    private void writePassword(String secret, Dice dice) {
        ObjectKey key = ObjectKey.catalog(Kind.SECRET, secret);
        Content content = new Content.Passwords(
                new Catalog.Secret(new TreeMap<>(Map.of(SecretText.PASSWORD_KEY, Secrecy.MARK + dice.next()))));
        world.trace().tell("user", "writes a password to " + key);
        world.api()
                .get(key)
                .ifPresentOrElse(
                        there -> world.api().change(key, there.uid(), _ -> content),
                        () -> world.api().create(key, content));
    }

    private void delete(ObjectKey secret) {
        world.trace().tell("user", "deletes " + secret);
        world.api().delete(secret, 0);
    }

    /** Changes the fields of a cluster, also for the time when it is created again. */
    void edit(ClusterKey cluster, String what, UnaryOperator<OwnFields> how) {
        OwnFields own = how.apply(asked.getOrDefault(cluster, OwnFields.NONE));
        asked.put(cluster, own);
        world.trace().tell("user", what + " " + cluster.name());
        world.api()
                .get(ObjectKey.cluster(cluster))
                .ifPresent(stored -> world.api().change(stored.key(), stored.uid(), content -> {
                    Content.Cluster now = (Content.Cluster) content;
                    return now.withSpec(now.spec().with(now.spec().data().with(own)));
                }));
    }
}
