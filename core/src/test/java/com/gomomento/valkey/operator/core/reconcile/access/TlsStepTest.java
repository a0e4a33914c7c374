package com.gomomento.valkey.operator.core.reconcile.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.Renewal;
import com.gomomento.valkey.operator.core.access.ServedCertificate;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.Validity;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.MemoryCluster;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How running servers get from one certificate to the next. A certificate is the text {@code NAME/CA}, and a CA is {@code [CA]}. */
class TlsStepTest implements TlsPort {
    private static final Instant EXPIRY = Scene.NOW.plus(Duration.ofDays(90));

    private static final Instant SOON = Scene.NOW.plus(Duration.ofDays(1));

    private final MemoryCluster cluster = new MemoryCluster();
    private final SortedMap<NodeName, TlsFiles> loaded = new TreeMap<>();
    private final SortedMap<NodeName, Reload> obstacles = new TreeMap<>();
    private final NodeName last = cluster.scene.node(0, 2).name;
    private int reloads;

    @BeforeEach
    void aClusterWithACertificate() {
        cluster.tls = Optional.of(this);
        cluster.tlsSecret = Optional.of("tls");
        TlsFiles files = issue("old", "a");
        cluster.mounted = Optional.of(Renewal.first((Examination.Sound) examine(files), Scene.NOW));
        cluster.scene.nodes.forEach(node -> loaded.put(node.name, files));
    }

    @Test
    void serversWithTheFilesOfTheSecretAreLeftAlone() {
        AccessReport report = cluster.step();
        assertThat(report.tls())
                .contains(new AccessReport.Certificates(
                        Optional.empty(),
                        true,
                        Optional.of(EXPIRY),
                        Optional.of(new Validity(Scene.NOW, EXPIRY)),
                        false));
        assertThat(report.reasons()).isEmpty();
        assertThat(cluster.writes).isEmpty();
        assertThat(reloads).isZero();
    }

    @Test
    void aRenewedCertificateReachesEveryServerAndThenNewPods() {
        TlsFiles renewed = issue("new", "a");
        assertThat(cluster.step().reasons()).isNotEmpty();
        assertThat(cluster.mounted.orElseThrow().proven().certificate())
                .as("no server has taken it yet")
                .isEqualTo("old/a");
        assertThat(steps(3).reasons()).isEmpty();
        assertThat(loaded.values()).containsOnly(renewed);
        assertThat(cluster.mounted.orElseThrow().proven()).isEqualTo(renewed);
        assertThat(cluster.logged()).filteredOn("TLS files in force"::equals).hasSize(3);
    }

    @Test
    void noServerUsesANewCaBeforeAllTrustIt() {
        TlsFiles renewed = issue("new", "b");
        obstacles.put(last, Reload.MISSING);
        assertThat(steps(10).awaitingFiles()).containsExactly(last);
        assertThat(loaded.values()).extracting(TlsFiles::certificate).containsOnly("old/a");

        obstacles.clear();
        assertThat(steps(10).reasons()).isEmpty();
        assertThat(loaded.values()).containsOnly(renewed);
    }

    @Test
    void aSilentServerHoldsANewCaBack() {
        issue("new", "b");
        cluster.scene.node(last).frozen();
        assertThat(steps(10).reasons()).anyMatch(reason -> reason.text().contains(last.value()));
        assertThat(loaded.values()).extracting(TlsFiles::certificate).containsOnly("old/a");
    }

    @Test
    void theStatusHasTheFirstEndOfAChainInUse() {
        issue("new", "brief");
        obstacles.put(last, Reload.MISSING);
        steps(10);
        assertThat(cluster.status.orElseThrow().certificate()).contains(new Validity(Scene.NOW, EXPIRY));
        obstacles.clear();
        steps(10);
        assertThat(cluster.status.orElseThrow().certificate()).contains(new Validity(Scene.NOW, SOON));
    }

    @Test
    void aBrokenSecretReachesNoPod() {
        cluster.secrets.clear();
        AccessReport.Certificates report = steps(2).tls().orElseThrow();
        assertThat(report.fault()).contains("TLS Secret \"tls\" not found in namespace \"shop\"");
        assertThat(report.mounted()).as("lost pods can still be replaced").isTrue();
        assertThat(cluster.writes).isEmpty();
        assertThat(cluster.journal)
                .filteredOn(entry -> entry.message().equals("TLS Secret validation failed, setting cluster Invalid"))
                .singleElement()
                .satisfies(entry -> assertThat(entry.fields())
                        .containsEntry("reason", cluster.status.orElseThrow().message()));
    }

    @Test
    void filesThatAServerRefusesAreAFaultAndAreOfferedAgainOnlyAfterAPause() {
        issue("new", "a");
        loaded.keySet().forEach(server -> obstacles.put(server, Reload.REFUSED));
        assertThat(steps(10).tls().orElseThrow().fault().orElseThrow()).contains("refuses its key or certificates");
        assertThat(reloads).isEqualTo(3);
        assertThat(cluster.mounted.orElseThrow().proven().certificate()).isEqualTo("old/a");

        cluster.scene.now = cluster.scene.now.plusSeconds(25);
        cluster.step();
        assertThat(reloads).isEqualTo(6);
    }

    @Test
    void aPausedClusterKeepsItsFiles() {
        cluster.scene.paused = true;
        issue("new", "a");
        assertThat(steps(3).reasons()).isNotEmpty();
        assertThat(cluster.writes).isEmpty();
        assertThat(reloads).isZero();
    }

    @Test
    void aDeletedSecretOfMountedFilesComesBackWithWhatTheServersUse() {
        cluster.step();
        Optional<MountedCertificates> before = cluster.mounted;
        cluster.mounted = Optional.empty();
        cluster.secrets.clear();
        cluster.step();
        assertThat(cluster.mounted).isEqualTo(before);
    }

    @Test
    void aNewClusterGetsNoPodUntilItsFilesAreWritten() {
        cluster.scene.nodes.clear();
        cluster.mounted = Optional.empty();
        cluster.ofWrites = new ActionResult.Rejected("exceeded quota");
        assertThat(cluster.step().tls().orElseThrow().mounted()).isFalse();
        assertThat(cluster.step().reasons()).anyMatch(reason -> reason.text().endsWith("exceeded quota"));

        cluster.ofWrites = new ActionResult.Applied();
        assertThat(steps(3).tls().orElseThrow().mounted()).isTrue();
    }

    @Test
    void serversOfV06HoldANewCaBack() {
        cluster.scene.nodes.forEach(
                node -> node.annotations = Optional.of(Scene.sorted(Map.of(Markers.ADOPTED, "v0.6"))));
        assertThat(steps(1).reasons()).isEmpty();

        issue("new", "b");

        assertThat(steps(10).reasons()).isNotEmpty();
        assertThat(cluster.mounted.orElseThrow().trusted()).contains("[a]");
        assertThat(cluster.mounted.orElseThrow().proven().certificate()).isEqualTo("old/a");
    }

    @Test
    void aCaThatNoServerOfV06HasCanBeCorrected() {
        cluster.scene.nodes.forEach(
                node -> node.annotations = Optional.of(Scene.sorted(Map.of(Markers.ADOPTED, "v0.6"))));
        TlsFiles served = issue("new", "b");
        loaded.replaceAll((_, _) -> served);

        steps(3);

        assertThat(cluster.mounted.orElseThrow().proven().certificate()).isEqualTo("new/b");
    }

    private AccessReport steps(int count) {
        for (int i = 1; i < count; i++) {
            cluster.step();
        }
        return cluster.step();
    }

    private TlsFiles issue(String name, String authority) {
        TlsFiles files = new TlsFiles(name + "/" + authority, "key", "[" + authority + "]");
        cluster.secrets.put("tls", new Catalog.Secret(new TreeMap<>(files.data(""))));
        return files;
    }

    private static String issuer(TlsFiles files) {
        return "[" + files.certificate().substring(files.certificate().indexOf('/') + 1) + "]";
    }

    private static Examination.Certificate certificate(String pem) {
        return new Examination.Certificate(pem, Scene.NOW, pem.equals("[brief]") ? SOON : EXPIRY);
    }

    @Override
    public Examination examine(TlsFiles files) {
        String host = cluster.declaration().host();
        return new Examination.Sound(
                files,
                files.certificate(),
                List.of(host, "*." + host),
                List.of(certificate(files.certificate()), certificate(issuer(files))),
                Arrays.stream(files.authorities().split("(?=\\[)"))
                        .map(TlsStepTest::certificate)
                        .toList(),
                Optional.empty());
    }

    @Override
    public SortedMap<NodeName, ServedCertificate> handshake(List<Target> servers) {
        SortedMap<NodeName, ServedCertificate> served = new TreeMap<>();
        for (Target server : servers) {
            TlsFiles files = Objects.requireNonNull(loaded.get(server.name()));
            SortedMap<String, String> directives = TlsFiles.directives(files.prefix());
            directives.put("tls-auth-clients", "no");
            served.put(server.name(), new ServedCertificate(files.certificate(), EXPIRY, directives));
        }
        return served;
    }

    @Override
    public SortedMap<NodeName, Reload> reload(
            List<Target> servers, Function<NodeName, SortedMap<String, String>> directives) {
        TlsFiles offered = cluster.mounted.orElseThrow().offered();
        SortedMap<NodeName, Reload> results = new TreeMap<>();
        for (Target server : servers) {
            reloads++;
            assertThat(directives.apply(server.name())).containsAllEntriesOf(TlsFiles.directives(offered.prefix()));
            results.put(server.name(), obstacles.getOrDefault(server.name(), Reload.TAKEN));
            if (!obstacles.containsKey(server.name())) {
                loaded.put(server.name(), offered);
            }
            assertThat(loaded.values())
                    .as("every server trusts every other at all times")
                    .allSatisfy(one -> assertThat(loaded.values())
                            .allMatch(other -> one.authorities().contains(issuer(other))));
        }
        return results;
    }
}
