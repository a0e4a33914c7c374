package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.SecretTemplate;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.OwnFields;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that have a password and overrides, and no ValkeyConfig of their own. */
class OneObjectTest {
    private static final ClusterKey CACHE = new ClusterKey("shop", "cache");

    private static World world(String words) {
        return new World(Scenarios.read(words), false);
    }

    private static void passed(World world) {
        Course.run(world).violation().ifPresent(violation -> {
            throw violation;
        });
    }

    private static Stored cluster(World world) {
        return world.api().get(ObjectKey.cluster(CACHE)).orElseThrow();
    }

    private static void edit(World world, OwnFields own) {
        Stored stored = cluster(world);
        Content.Spec spec = stored.cluster().spec();
        Content.Spec next = spec.with(spec.data().with(own));
        world.api().change(stored.key(), stored.uid(), _ -> stored.cluster().withSpec(next));
    }

    /** No pod may appear while the chart would select it. The replica must follow, and the data must arrive, before the user can delete the chart's Services. */
    @ParameterizedTest
    @ValueSource(strings = {"standalone", "shards=2"})
    void aClusterTakesTheNamesOfAChartAfterItsImport(String shape) {
        World world = world(
                "seed=3 heal=60000 ONE_OBJECT cluster=cache replicas=1 " + shape + " backups=EMPTY bootstrap=import");
        List<ObjectKey> tooEarly = new ArrayList<>();
        world.api().listen(change -> {
            Content content = change.object().content();
            boolean isService = content instanceof Content.Service
                    || content instanceof Content.ForClients(ClientObject.Service _, var _);
            boolean isPod = content instanceof Content.Pod;
            DataSpec data = isService || isPod ? cluster(world).cluster().spec().data() : DataSpec.NONE;
            OwnFields.Chart chart = data.bootstrap().isPresent() ? data.own().chart() : OwnFields.Chart.GONE;
            if (chart == OwnFields.Chart.SELECTS_PODS || (chart == OwnFields.Chart.HAS_NAMES && isService)) {
                tooEarly.add(change.object().key());
            }
        });

        passed(world);

        assertThat(tooEarly).isEmpty();
        assertThat(cluster(world).cluster().spec().data().own().chart()).isEqualTo(OwnFields.Chart.GONE);
    }

    /** If the cluster took the name while the application is uninstalled, the next installation would fail, or lead to Valkey. */
    @Test
    void aStandaloneClusterLeavesItsNameToAnApplicationForGood() {
        World world = world("seed=2 heal=60000 ONE_OBJECT cluster=cache replicas=1 standalone");
        List<OwnFields.Chart> before = new ArrayList<>();
        world.timeline().after(60_000, () -> {
            OwnFields own = cluster(world).cluster().spec().data().own();
            before.add(own.chart());
            edit(world, own.with(OwnFields.Chart.GONE));
        });

        passed(world);

        assertThat(before).containsExactly(OwnFields.Chart.OF_APPLICATION);
        assertThat(world.api().list(Kind.SERVICE)).noneMatch(service -> service.content() instanceof Content.Service);
    }

    @Test
    void anotherUserReplacesEveryPod() {
        World world = world("seed=1 heal=60000 cluster=cache shards=2 replicas=1");
        world.timeline().after(20_000, () -> edit(world, OwnFields.NONE.with(new PodIds(1001, 1002, 1003))));

        passed(world);

        assertThat(world.api().list(Kind.POD))
                .extracting(pod -> pod.pod().annotations().get(PodOptions.IDS))
                .hasSize(4)
                .containsOnly("1001:1002:1003");
    }

    @Test
    void theBudgetGoesAndComesBackWithItsField() {
        World world = world("seed=1 heal=60000 NOTES cluster=cache replicas=1 standalone");
        List<Integer> budgets = new ArrayList<>();
        for (boolean managed : List.of(false, true)) {
            long at = managed ? 40_000 : 20_000;
            world.timeline().after(at, () -> edit(world, OwnFields.NONE.withBudget(managed)));
            world.timeline()
                    .after(
                            at + 10_000,
                            () -> budgets.add(
                                    world.api().list(Kind.DISRUPTION_BUDGET).size()));
        }

        passed(world);

        assertThat(budgets).containsExactly(0, 1);
    }

    @Test
    void theSecretForApplicationsKeepsItsPasswordUnderAnotherName() {
        World world = world("seed=1 heal=60000 NOTES cluster=cache replicas=1 standalone");
        SecretTemplate secret = new SecretTemplate(Optional.of("other-app"), Metadata.NONE);
        List<Content> before = new ArrayList<>();
        world.timeline().after(10_000, () -> edit(world, OwnFields.NONE.with(Password.GENERATED)));
        world.timeline().after(30_000, () -> {
            before.add(world.api().get(ObjectKey.binding(CACHE)).orElseThrow().content());
            edit(world, OwnFields.NONE.with(new Password(Optional.empty(), 3600, secret)));
            // Only the Secret with the old name has the password now.
            world.api().delete(ObjectKey.catalog(Kind.SECRET, Password.generatedSecret(CACHE)), 0);
        });

        passed(world);

        assertThat(world.api().get(ObjectKey.binding(CACHE))).isEmpty();
        assertThat(world.api().get(ObjectKey.binding(CACHE, "other-app")))
                .map(Stored::content)
                .contains(before.getFirst());
        assertThat(cluster(world).cluster().status().orElseThrow().binding()).contains("other-app");
    }

    @Test
    void aPasswordThatNoServerHasIsNoticedInTheSecretForApplications() {
        World world = world("seed=1 heal=0 ONE_OBJECT cluster=cache standalone");
        passed(world);
        Stored before = world.api().get(ObjectKey.binding(CACHE)).orElseThrow();
        Content early = new Content.Passwords(Binding.of(
                ClusterMode.STANDALONE, "cache", 6379, "default", SecretText.of("too early"), Optional.empty()));
        Stored after = new Stored(
                before.key(),
                before.uid(),
                before.version() + 1,
                before.owner(),
                before.createdAt(),
                before.deadline(),
                early);

        assertThatThrownBy(() -> world.invariants().wrote(WriteListener.Verb.UPDATE, before, after))
                .hasMessageStartingWith("S38");
    }
}
