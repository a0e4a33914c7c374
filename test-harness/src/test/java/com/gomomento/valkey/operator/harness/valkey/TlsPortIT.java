package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.ServedCertificate;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots.Method;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The operator's own connections with TLS, to real servers. */
class TlsPortIT extends RealServers {
    private static final String HOST = "cache.shop.svc.cluster.local";
    private static final Duration DAY = Duration.ofDays(1);

    private final Path folder;
    private final Authority ca;
    private final TlsFiles files;

    TlsPortIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.ca = Authority.root(folder.resolve("ca"));
        this.files = ca.issue(HOST, DAY);
        deliver(files).forEach((name, path) -> servers.with(name + " " + path));
        List.of("port 0", "tls-port 6379", "tls-cluster yes", "tls-replication yes")
                .forEach(servers::with);
    }

    private SortedMap<String, String> directives(TlsFiles of) {
        SortedMap<String, String> directives = TlsFiles.directives(of.prefix());
        directives.replaceAll((_, path) -> path.replace(TlsFiles.DIR, folder.toString()));
        return directives;
    }

    private SortedMap<String, String> deliver(TlsFiles which) throws IOException {
        for (Map.Entry<String, String> file : which.data(which.prefix()).entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        return directives(which);
    }

    private List<Target> target(ValkeyServer server, String host, String trusted) {
        return List.of(new Target(
                server.name(),
                server.ip(),
                ValkeyServer.PORT,
                servers.credentials().operator(),
                new TreeSet<>(),
                Optional.of(new Trust(host, trusted, Optional.of(files)))));
    }

    @Test
    void strangersAreRefusedAndSilenceIsToldApart() {
        ValkeyServer server = servers.start(Release.V9_1);
        String foreign =
                Authority.root(folder.resolve("foreign")).issue(HOST, DAY).authorities();
        List<Target> own = target(server, HOST, files.authorities());
        assertThat(port.observe(target(server, HOST, foreign)).toString())
                .contains("COMPLAINS", "not from a CA of the cluster");
        assertThat(port.observe(target(server, "other." + HOST, files.authorities()))
                        .toString())
                .contains("is not for *.other.");
        assertThat(port.observe(own).get(server.name())).isInstanceOf(NodeReport.Reachable.class);
        server.freeze();
        assertThat(port.observe(own).toString()).contains("HUNG");
        server.kill();
        assertThat(port.observe(own).toString()).contains("REFUSED");
    }

    @Test
    void aMoveKeyByKeyWaitsForTheLockOfAnotherOperator() throws IOException {
        // Only the test uses this port.
        int plain = 6380;
        List<ValkeyServer> members = servers.with("port " + plain).start(Release.V8_1, 2);
        ValkeyServer from = members.getFirst();
        ValkeyServer to = members.getLast();
        TestCluster cluster = new TestCluster(port, members);
        members.forEach(member -> cluster.targets()
                .put(member.name(), target(member, HOST, files.authorities()).getFirst()));
        cluster.form(2);
        // The slot of the hash tag {b}.
        SlotSet slot = SlotSet.of(3300);
        try (RespConnection source = new RespConnection(from.ip(), plain);
                RespConnection target = new RespConnection(to.ip(), plain);
                RespConnection otherOperator = new RespConnection(to.ip(), plain)) {
            List.of(source, target)
                    .forEach(client -> client.call("AUTH", ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD));
            source.call("SET", "order:{b}", "paid");
            otherOperator.call(
                    "AUTH",
                    InternalUsers.OPERATOR,
                    servers.credentials().operator().reveal());
            otherOperator.call("SUBSCRIBE", InternalUsers.MOVE_CHANNEL);

            rejected(cluster.run(cluster.moving(from, to, slot, Method.KEY_BY_KEY)), "is not over yet");
            assertThat(source.call("GET", "order:{b}")).isEqualTo("paid");

            // The other operator never lets go, so its lock has to expire.
            cluster.move(from, to, slot, Method.KEY_BY_KEY);
            assertThat(target.call("GET", "order:{b}")).isEqualTo("paid");
            assertThat(List.of(source, target))
                    .allMatch(client -> client.call("PUBSUB", "CHANNELS").isEmpty(), "no lock is left");
        }
    }

    @ParameterizedTest
    @EnumSource
    void lateFilesAreToldFromRefusedOnes(Release release) throws IOException {
        List<Target> server = target(servers.start(release), HOST, files.authorities());
        TlsPort tls = port.tls().orElseThrow();
        TlsFiles next = ca.issue("valkey", "ED25519", Authority.extensions(HOST), Duration.ZERO, DAY);
        SortedMap<String, String> halves =
                deliver(new TlsFiles(ca.issue(HOST, DAY).certificate(), files.key(), files.authorities()));

        assertThat(tls.reload(server, _ -> directives(next)).values()).containsExactly(TlsPort.Reload.MISSING);
        assertThat(tls.reload(server, _ -> halves).values()).containsExactly(TlsPort.Reload.REFUSED);
        assertThat(tls.handshake(server).values())
                .extracting(ServedCertificate::serial)
                .containsExactly(((Examination.Sound) tls.examine(files)).serial());
        deliver(next);
        assertThat(tls.reload(server, _ -> directives(next)).values()).containsExactly(TlsPort.Reload.TAKEN);
        assertThat(tls.handshake(server).values())
                .extracting(ServedCertificate::serial)
                .containsExactly(((Examination.Sound) tls.examine(next)).serial());
    }
}
