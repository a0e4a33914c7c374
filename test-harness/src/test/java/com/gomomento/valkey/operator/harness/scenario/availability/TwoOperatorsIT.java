package com.gomomento.valkey.operator.harness.scenario.availability;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.AuditLog;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.HostProcesses;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut.Traffic;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut.Way;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.OperatorLog;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Plugin;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Of two operators, one leads and both fail over. The result is the same as with one. */
@ScenarioTest
@DisturbsOperator
class TwoOperatorsIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Instant begin = Instant.now();

    @AfterEach
    void leaveOneOperator(Scenario scenario) {
        scenario.bench().operator().scale(1);
    }

    /** Starts a second operator, and returns its pod's name once it stands by. */
    private String addStandby(Scenario scenario) {
        Operator operator = scenario.bench().operator();
        String lead = name(operator.lead());
        operator.scale(2);
        String standby = operator.pods().stream()
                .map(TwoOperatorsIT::name)
                .filter(pod -> !pod.equals(lead))
                .findFirst()
                .orElseThrow();
        awaitLine(scenario, standby, "standby tick", 1);
        return standby;
    }

    private void awaitLine(Scenario scenario, String pod, String message, int times) {
        Patience.until(
                LIMIT,
                pod + " to say '" + message + "'",
                () -> linesOf(scenario, pod).filter(line -> line.says(message)).count() >= times);
    }

    /** The pod may have stood by in an earlier test. */
    private Stream<OperatorLog.Line> linesOf(Scenario scenario, String pod) {
        return scenario.bench().log().lines().stream()
                .filter(line -> line.pod().equals(pod)
                        && Instant.parse(line.writtenAt()).isAfter(begin));
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }

    @Test
    void withoutAFaultOnlyTheLeadActs(Scenario scenario) throws IOException {
        String standby = addStandby(scenario);
        String lead = name(scenario.bench().operator().lead());
        long position = scenario.bench().audit().position();
        Backups backups = new Backups(scenario);
        ValkeyClusterHandle cluster = scenario.handle("shop")
                .create(Backups.spec(
                        scenario.plainConfig(), 2, 1, Map.of("backup", Map.of("store", backups.volume()))));
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 1);
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();
        try (Writer writer = cluster.startWriter()) {
            cluster.patch(Map.of("shards", 3));
            scenario.check(cluster).settled(LIMIT);
            Set<String> before = jobs.cluster().podNames();
            scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("databases", "3")));
            cluster.awaitState("Updating", LIMIT);
            jobs.replaced(before);
            scenario.check(cluster).settled(LIMIT.multipliedBy(2));
            writer.stop();
            writer.assertNothingLost();
        }
        Expectations.podsMade(scenario, 2 * (6 + 2), "each was replaced once");
        backups.ask("nightly", "shop");
        backups.await("nightly", "state", "Completed");
        canaries.assertAll();

        assertThat(scenario.bench().audit().since(position))
                .filteredOn(AuditLog.Request::changesAnything)
                .hasSizeGreaterThan(100)
                .allMatch(request -> request.pod().equals(lead));
        // An operator logs each command that changes a server.
        assertThat(scenario.operatorLines()).noneMatch(line -> line.pod().equals(standby));
        assertThat(jobs.cluster().events())
                .filteredOn(event -> event.contains("FailedOver"))
                .isNotEmpty()
                .allMatch(event -> event.contains("after a planned failover"));
        assertThat(Plugin.kubectl(scenario, "valkey status shop -n")).contains("2 run, and pod " + lead + " leads");
        awaitLine(scenario, standby, "standby tick", 2);
    }

    @Test
    void theStandbyFailsOverWithoutTheLeaseAndRepairsWithIt(Scenario scenario) throws IOException {
        Operator operator = scenario.bench().operator();
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 1);
        String standby = addStandby(scenario);
        jobs.store("before");
        Pod lead = operator.lead();
        Pod killed = jobs.primary();
        scenario.faults().freeze(lead);
        try {
            scenario.faults().kill(killed);
            jobs.replaced(Set.of(name(killed)));
        } finally {
            scenario.faults().thaw(lead);
        }
        jobs.awaitKey("primary", "before");
        assertThat(linesOf(scenario, standby).takeWhile(line -> !line.says("operator leads")))
                .anyMatch(line -> line.says("no quorum — issued TAKEOVER on replica"));
        awaitLine(scenario, name(lead), "operator stands by", 1);

        // SIGTERM frees the Lease, so that nobody has to wait until it expires.
        long position = scenario.bench().audit().position();
        scenario.faults().delete(operator.lead());
        awaitLine(scenario, name(lead), "operator leads", 1);
        assertThat(scenario.bench().audit().since(position))
                .filteredOn(request ->
                        request.resource().equals("leases") && request.pod().equals(name(lead)))
                .as("looks at the Lease until it was free")
                .hasSizeLessThan(12);
    }

    @Test
    void aLeadThatReachesNoServerMakesWay(Scenario scenario) throws IOException {
        Operator operator = scenario.bench().operator();
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        String standby = addStandby(scenario);
        Pod lead = operator.lead();
        Traffic toServers = Traffic.resetting(cluster.pods().toArray(Pod[]::new));
        try (Writer writer = cluster.startWriter();
                NetworkCut _ = scenario.faults().cut(lead, Way.OUT, toServers)) {
            awaitLine(scenario, name(lead), "operator stands by", 1);
            scenario.check(cluster).settled(LIMIT);
            long position = scenario.bench().audit().position();
            Patience.pause(Duration.ofSeconds(12));
            assertThat(name(operator.lead())).isEqualTo(standby);
            assertThat(scenario.bench().audit().since(position)).noneMatch(AuditLog.Request::isWrite);
            assertThat(scenario.history().podNames()).as("no pod was replaced").hasSize(2);
            writer.stop();
            writer.assertNothingLost();
        }
    }

    @Test
    void aLeadWithoutTheApiServerMakesWayAndADeletedLeaseComesBack(Scenario scenario) {
        Pod lead = scenario.bench().operator().lead();
        String standby = addStandby(scenario);
        // The lead looks for other operators every 30 s. One that believes itself alone never stands by.
        awaitLine(scenario, standby, "standby tick", 2);
        Patience.pause(Duration.ofSeconds(3));
        ValkeyClusterHandle cluster;
        try (NetworkCut _ = scenario.faults().cut(lead, Way.OUT, Traffic.toTheApiServer())) {
            cluster = scenario.formed("shop", 1, 1);
            awaitLine(scenario, name(lead), "operator stands by", 1);
        }
        assertThat(scenario.operatorLines())
                .filteredOn(line -> line.says("creating Pod for node"))
                .hasSize(2)
                .allMatch(line -> line.pod().equals(standby));

        scenario.bench().kubectl().run("-n", Operator.NAMESPACE, "delete", "lease", Operator.DEPLOYMENT);
        scenario.bench().operator().lead();
        cluster.patch(Map.of("replicasPerShard", 2));
        scenario.check(cluster).settled(LIMIT);
        assertThat(scenario.history().podNames()).hasSize(3);
    }

    @Test
    void theAdviceEndsWithASecondOperatorThatTheNextApplyKeeps(Scenario scenario) {
        Standalone jobs = Standalone.create(
                scenario,
                Door.USUAL,
                Map.of("configRef", scenario.plainConfig(), "replicasPerShard", 1, "storage", Map.of("size", "1Gi")));
        jobs.settled();
        Supplier<String> explained = () ->
                Plugin.kubectl(scenario, "valkey explain " + jobs.cluster().name() + " -n");
        Patience.until(
                LIMIT, "the advice", () -> explained.get().matches("(?s).*NeedsAttention since .*run two operators.*"));

        addStandby(scenario);
        scenario.bench()
                .kubectl()
                .run(
                        "apply",
                        "-k",
                        scenario.bench()
                                .cluster()
                                .repository()
                                .resolve("deploy")
                                .toString());
        Patience.until(LIMIT, "the advice to end", () -> !explained.get().contains("NeedsAttention since"));
        assertThat(scenario.bench().operator().pods())
                .extracting(pod -> pod.getSpec().getNodeName())
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void withoutTheRightToTheLeaseBothAct(Scenario scenario) {
        Operator operator = scenario.bench().operator();
        scenario.bench().kubectl().run("-n", Operator.NAMESPACE, "delete", "rolebinding", "valkey-operator-lease");
        try {
            operator.scale(2);
            List<ValkeyClusterHandle> clusters = List.of(
                    scenario.cluster("single", 1, 0),
                    scenario.cluster("pair", 1, 1),
                    scenario.cluster("halves", 2, 0),
                    scenario.cluster("large", 3, 1));
            Expectations.formedOnce(scenario, clusters, LIMIT);
            Patience.pause(Duration.ofSeconds(5));
            Expectations.formedOnce(scenario, clusters, LIMIT);
            assertThat(scenario.operatorLines().stream()
                            .map(OperatorLog.Line::pod)
                            .distinct())
                    .hasSize(2);
            assertThat(scenario.bench().log().lines())
                    .anyMatch(line -> line.says("Lease cannot be written, so all operators act"));
        } finally {
            operator.install();
            assertThat(scenario.bench().audit().takeForbidden())
                    .allMatch(request -> request.resource().equals("leases"));
        }
    }

    @Test
    void theLeadWakesUpLate(Scenario scenario) {
        Operator operator = scenario.bench().operator();
        addStandby(scenario);
        List<Long> sleeper = operator.processesOfLead();
        ValkeyClusterHandle cluster = scenario.cluster("shop", 3, 1);
        Patience.until(LIMIT, "half of the pods", () -> cluster.pods().size() >= 3);
        HostProcesses.signal(HostProcesses.Signal.STOP, sleeper);
        scenario.history().note("one operator frozen");
        try {
            Expectations.formedOnce(scenario, List.of(cluster), LIMIT);
        } finally {
            HostProcesses.signal(HostProcesses.Signal.CONT, sleeper);
            scenario.history().note("operator thawed");
        }
        Patience.throughout(
                Duration.ofSeconds(5),
                "what the late operator does",
                () -> scenario.check(cluster).count());
        Expectations.formedOnce(scenario, List.of(cluster), LIMIT);
    }
}
