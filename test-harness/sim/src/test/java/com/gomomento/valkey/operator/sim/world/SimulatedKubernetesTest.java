package com.gomomento.valkey.operator.sim.world;

import static com.gomomento.valkey.operator.core.model.ClusterState.ACTIVE;
import static com.gomomento.valkey.operator.core.model.ClusterState.CREATING;
import static com.gomomento.valkey.operator.core.model.ClusterState.INVALID;
import static com.gomomento.valkey.operator.core.model.ClusterState.UPDATING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an embedder's test can do, and how it learns of its mistakes. */
class SimulatedKubernetesTest {

    private static final String STANDALONE =
            "mode: Standalone, replicasPerShard: 1, resources: {memory: 1Gi}, password: {}, storage: {size: 4Gi}";
    private static final String SHARDED = "shards: 3, replicasPerShard: 1";
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private static String object(String kind, String name, String spec) {
        return "---\napiVersion: valkey.gomomento.com/v1alpha1\nkind: " + kind + "\nmetadata: {name: " + name
                + "}\nspec: {" + spec + "}\n";
    }

    private static String shop(String spec) {
        return object("ValkeyCluster", "shop", spec);
    }

    private static String secret(String name, String namespace) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: " + name + ", namespace: " + namespace
                + "}, data: {password: c2VjcmV0}}";
    }

    private static SimulatedKubernetes running(long seed, String spec) {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes(seed);
        kubernetes.apply(shop(spec));
        kubernetes.awaitState("shop", ACTIVE);
        kubernetes.pass(A_WHILE);
        return kubernetes;
    }

    @ParameterizedTest
    @ValueSource(strings = {STANDALONE, SHARDED})
    void aKilledPrimaryIsReplaced(String spec) {
        SimulatedKubernetes kubernetes = running(1, spec);

        String killed = kubernetes.killPrimary("shop", 0);
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.primary("shop", 0)).isNotEqualTo(killed);
        assertThat(kubernetes.acknowledgedWrites("shop")).isGreaterThan(30);
        assertThat(kubernetes.lostWrites("shop")).isZero();
        assertThat(kubernetes.states("shop")).startsWith(CREATING, ACTIVE).endsWith(UPDATING, ACTIVE);
    }

    @Test
    void theShortestManifestOutlivesACrash() {
        SimulatedKubernetes kubernetes = running(1, "");

        kubernetes.killPrimary("shop", 0);
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.status("shop").nodes()).hasSize(2);
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }

    @Test
    void theOnlyServerWithoutAVolumeLosesAllWrites() {
        SimulatedKubernetes kubernetes = running(1, "mode: Standalone, replicasPerShard: 0");
        long written = kubernetes.acknowledgedWrites("shop");

        kubernetes.killPrimary("shop", 0);
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.lostWrites("shop")).isEqualTo(written).isPositive();
        assertThat(kubernetes.status("shop").loss()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {STANDALONE, SHARDED + ", storage: {size: 1Gi}"})
    void aPrimaryBehindAPartitionIsReplacedWhileThePartitionLasts(String spec) {
        SimulatedKubernetes kubernetes = running(1, spec);
        String node = kubernetes.nodeOf(kubernetes.primary("shop", 0));

        kubernetes.partition(node);
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.nodeOf(kubernetes.primary("shop", 0))).isNotEqualTo(node);
        assertThat(kubernetes.lostWrites("shop"))
                .as("writes that only the old primary took")
                .isPositive();
        kubernetes.pass(Duration.ofMinutes(1));
        kubernetes.endPartition();
        kubernetes.awaitState("shop", ACTIVE);
        assertThat(kubernetes.status("shop").loss()).as("DataLost").isPresent();
    }

    @Test
    void aChangedManifestChangesTheRunningCluster() {
        SimulatedKubernetes kubernetes = running(1, SHARDED);

        kubernetes.apply(shop("shards: 4, replicasPerShard: 1, resources: {memory: 512Mi}"));
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.status("shop").nodes()).hasSize(8);
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }

    /** kube-proxy applies one change a second, so a second write would hold back the promotion that follows. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aSuccessorTakesThePlaceOfAReplicaInTheServiceWithOneWrite(long seed) {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes(seed);
        kubernetes.apply(shop("mode: Standalone, configRef: ours, replicasPerShard: 1")
                + object("ValkeyConfig", "ours", "imageRef: valkey-8.1"));
        kubernetes.awaitState("shop", ACTIVE);
        List<Integer> replicas = new ArrayList<>();
        kubernetes.world().api().listen(change -> {
            if (change.object().content() instanceof Content.ForClients(ClientObject.EndpointSlice slice, var _)
                    && slice.service() == ServiceName.REPLICAS) {
                replicas.add(slice.pods().size());
            }
        });

        kubernetes.apply(object("ValkeyConfig", "ours", "imageRef: valkey-9.1"));
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(replicas).as("the number of endpoints after each write").startsWith(1);
    }

    @Test
    void aChangedConfigIsAwaitedAlthoughTheClusterIsTheSame() {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        kubernetes.apply(
                shop("configRef: ours, replicasPerShard: 1") + object("ValkeyConfig", "ours", "imageRef: valkey-8.1"));
        kubernetes.awaitState("shop", ACTIVE);

        kubernetes.apply(object("ValkeyConfig", "ours", "imageRef: valkey-9.1"));
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.status("shop").version()).contains("9.1.2");
    }

    @Test
    void theLaterOfTwoDefaultConfigsCounts() {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        String marked = "ours, annotations: {valkey.gomomento.com/default: 'true'}";
        kubernetes.apply(shop("") + object("ValkeyConfig", marked, "imageRef: valkey-8.1"));

        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.status("shop").version()).contains("8.1.9");
    }

    /** The simulator gives such claims its own class, as an admission policy may. Each pod would seem outdated, and be replaced without end. */
    @Test
    void anyStorageClassWorksAndAnotherOneReplacesEachPodOnce() {
        SimulatedKubernetes kubernetes = running(1, SHARDED + ", storage: {size: 1Gi, storageClassName: gp3}");

        kubernetes.apply(shop(SHARDED + ", storage: {size: 1Gi, storageClassName: io2}"));
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.trace())
                .filteredOn(line -> line.contains("CREATE POD"))
                .hasSize(12);
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }

    @Test
    void aSecretCountsOnlyInItsNamespace() {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        kubernetes.apply(secret("theirs", "other"));
        kubernetes.apply(shop("password: {secretRef: {name: theirs}}"));
        kubernetes.awaitState("shop", INVALID);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> kubernetes.apply(secret("theirs", "default")))
                .withMessageContaining("a name of its own");

        kubernetes.apply(secret("ours", "default"));
        kubernetes.apply(shop("password: {secretRef: {name: ours}}"));

        kubernetes.awaitState("shop", ACTIVE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        metadata: {name: a, namspace: web}                  | metadata has the field 'namspace'
        metadata: {name: a}, stringdata: {password: b}      | Secret a: it has the field 'stringdata'
        metadata: {name: a}, stringData: {password: 12345}  | stringData.password is no text
        metadata: {name: a}, data: {password: plain text}   | data.password is not in base64
        """)
    void aWrongSecretIsRefused(String fields, String sentence) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new SimulatedKubernetes().apply("{apiVersion: v1, kind: Secret, " + fields + "}"))
                .withMessageContaining(sentence);
    }

    @Test
    void whatCannotBeAnsweredOrDoneIsRefused() {
        SimulatedKubernetes kubernetes = running(1, SHARDED);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> kubernetes.apply(shop(STANDALONE)))
                .withMessageContaining("spec.mode cannot be changed");

        kubernetes.killPrimary("shop", 0);

        assertThatThrownBy(() -> kubernetes.lostWrites("shop")).hasMessageContaining("call awaitState first");
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        assertThat(running(7, SHARDED).trace())
                .isEqualTo(running(7, SHARDED).trace())
                .isNotEqualTo(running(8, SHARDED).trace());
    }

    @Test
    void aBrokenInvariantFailsTheTestByItself() {
        SimulatedKubernetes kubernetes = running(1, SHARDED);
        World world = kubernetes.world();
        world.invariants().add(new Invariant("Never", world.truth()) {
            @Override
            public void moment() {
                check(false, "it has happened");
            }
        });

        assertThatThrownBy(() -> kubernetes.pass(A_WHILE))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("Never: it has happened", "The trace of the seed 1 ends with");
    }

    @Test
    void aStateThatNeverComesFailsWithTheStatus() {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        kubernetes.apply(shop("resources: {memory: 64Gi}"));

        kubernetes.awaitState("shop", INVALID);

        assertThatThrownBy(() -> kubernetes.awaitState("shop", ACTIVE))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("shop is not Active after 10 minutes", "64Gi");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        replicas: 1                   | ValkeyCluster shop: spec has the field 'replicas', allowed are [
        shards: three                 | spec.shards is 'three', allowed is the type integer
        shards: 0                     | spec.shards is 0, allowed is at least 1
        mode: Sentinel                | spec.mode is 'Sentinel', allowed are [
        storage: {}                   | spec.storage.size is required
        tls: {secretName: shop}       | spec.tls has the field 'secretName'
        acl: [{username: a, pass: b}] | spec.acl[0] has the field 'pass'
        shards: 1, shards: 2          | duplicate key shards
        shards: [                     | the manifest is no YAML
        """)
    void aWrongManifestIsRefusedAsAWhole(String spec, String sentence) {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> kubernetes.apply(object("ValkeyCluster", "other", "") + shop(spec)))
                .withMessageContaining(sentence);
        assertThat(kubernetes.world().api().list(Kind.CLUSTER)).isEmpty();
    }

    @Test
    void unknownNamesAreRefusedWithTheKnownOnes() {
        SimulatedKubernetes kubernetes = running(1, SHARDED);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> kubernetes.states("shp"))
                .withMessageContaining("[shop]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> kubernetes.killPrimary("shop", 3))
                .withMessageContaining("the shards 0 to 2");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> kubernetes.partition("node1"))
                .withMessageContaining("machine-1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> kubernetes.apply("shop.yaml"))
                .withMessageContaining("without a kind");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> kubernetes.apply(object("ValkeyCluster", "shop, namespace: other", "")))
                .withMessageContaining("a name of its own");
    }

    @Test
    void aFileFromWindowsWorks() {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        kubernetes.apply("\uFEFF" + (shop(STANDALONE) + "---\n# the end\n").replace("\n", "\r\n"));

        kubernetes.awaitState("shop", ACTIVE);

        assertThat(kubernetes.status("shop").nodes()).hasSize(2);
    }

    /** A platform team begins with these files. They have users, roles, zones, TLS and backups. */
    @ParameterizedTest
    @CsvSource({"production-sharded.yaml", "production-queue.yaml", "production.yaml", "cluster-3x1.yaml"})
    void theShippedSamplesSurviveAKilledPrimary(String file) throws IOException {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        String yaml = Files.readString(Path.of("../../deploy/samples", file));
        kubernetes.apply(yaml);
        ObjectKey key = kubernetes.world().truth().clusters().getFirst().key();
        String cluster = key.name();
        Pattern.compile("passwordSecretRefs:\\s*(?:- |\\[\\{)name: ([\\w-]+)")
                .matcher(yaml)
                .results()
                .forEach(name -> kubernetes.apply(secret(name.group(1), key.namespace())));
        kubernetes.awaitState(cluster, ACTIVE);
        kubernetes.pass(A_WHILE);

        kubernetes.killPrimary(cluster, 0);
        kubernetes.awaitState(cluster, ACTIVE);

        assertThat(kubernetes.lostWrites(cluster)).isZero();
        assertThat(kubernetes.leftOut().contains("ValkeyCluster " + cluster + ": spec.tls"))
                .isEqualTo(yaml.contains("\n  tls:"));
    }
}
