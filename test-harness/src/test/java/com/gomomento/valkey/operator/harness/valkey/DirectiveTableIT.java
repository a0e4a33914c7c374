package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.OwnedDirectives;
import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.directive.Syntax;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds what the operator knows of directives against real servers. */
@Execution(ExecutionMode.CONCURRENT)
class DirectiveTableIT extends RealServers {

    /** What the machine or the build of a server may refuse, and what would lock this test out or stop its server. */
    private static final Pattern NOT_TRIED = Pattern.compile(
            "rdma-.*|locale-collate|maxmemory.*|maxclients|io-threads|activedefrag|import-mode|watchdog-period|appendonly|oom-score-adj|timeout|cluster-node-timeout|bind-source-addr");

    private ServerSpec spec(ValkeyServer server) {
        return new ServerSpec(
                "image",
                ServerVersion.parse(
                        new TestCluster(port, List.of(server)).report(server).version()),
                new Resources("1", "1Gi", 1 << 30),
                new TreeMap<>());
    }

    private Map<String, String> told(ValkeyServer server, String names) {
        Target target = server.target();
        NodeReport report = TestCluster.of(
                port.observe(List.of(new Target(
                        target.name(), target.ip(), target.port(), target.password(), new TreeSet<>(Set.of(names))))),
                server.name());
        return ((NodeReport.Reachable) report).directives();
    }

    private ActionResult set(ValkeyServer server, String name, String value) {
        TestCluster cluster = new TestCluster(port, List.of(server));
        return cluster.run(
                new ValkeyAction.SetDirectives(server.name(), cluster.id(server), new TreeMap<>(Map.of(name, value))));
    }

    @ParameterizedTest
    @EnumSource
    void everyDirectiveOfAServerIsJudgedAsTheServerJudgesIt(Release release) {
        ValkeyServer server = servers.start(release);
        ServerSpec spec = spec(server);
        Map<String, String> defaults = new TreeMap<>(told(server, "*"));
        if (spec.version().equals(new ServerVersion(9, 1, 0))) {
            // 9.1.2 no longer has it, and the table holds what the last patch of each release has.
            assertThat(defaults.remove("sanitize-dump-payload")).isNotNull();
        }
        assertThat(defaults.keySet())
                .hasSizeGreaterThan(200)
                .allMatch(name ->
                        Directive.of(Directive.nameOf(name), spec.version()).isPresent());

        defaults.forEach((name, usual) -> {
            if (OwnedDirectives.owns(name) || NOT_TRIED.matcher(name).matches()) {
                return;
            }
            Directive known =
                    Directive.of(Directive.nameOf(name), spec.version()).orElseThrow();
            assertThat(Syntax.fault(known.name(), usual, spec)).as(name).isEmpty();
            for (String value : List.of("abc", "-2", "7", "2mb", "yes", "no", usual)) {
                // A server takes this for a very large number.
                if (name.equals("cluster-blacklist-ttl") && value.startsWith("-")) {
                    continue;
                }
                assertThat(set(server, name, value) instanceof ActionResult.Told)
                        .as("%s %s", name, value)
                        .isEqualTo(known.live()
                                && Syntax.fault(known.name(), value, spec).isEmpty());
                if (!known.name().equals(name)) {
                    assertThat(told(server, known.name()).get(known.name()))
                            .as(name)
                            .isEqualTo(told(server, name).get(name));
                }
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void theDefaultsAreThoseOfAServer(Release release) {
        assertThat(told(servers.start(release), "*")).containsAllEntriesOf(ServerConfig.defaults());
    }

    @ParameterizedTest
    @EnumSource
    void aServerStartsWithWhatARunningOneIsSetTo(Release release) {
        Random random = new Random(28);
        List<String> parts =
                List.of(" ", " ", "\"", "'", "\\", "{title}", "#", "é", "K", "E", "9 1", "50", "Pubsub 1Mi 0 9");
        ValkeyServer running = servers.start(release);
        ValkeyServer starting = servers.start(release);
        ServerSpec spec = spec(running);
        List<Directive> texts = Directive.all().stream()
                .filter(row -> row.type() == Directive.Type.TEXT || row.type() == Directive.Type.LIST)
                .filter(row -> row.live()
                        && row.name().equals(Directive.nameOf(row.name()))
                        && !OwnedDirectives.owns(row.name())
                        && !NOT_TRIED.matcher(row.name()).matches()
                        && !row.name().startsWith("oom"))
                .toList();

        for (int round = 0; round < 12; round++) {
            Map<String, String> expected = new TreeMap<>();
            starting.configure("save \"\"");
            for (Directive directive : texts) {
                String name = directive.name();
                String inFile = Stream.generate(() -> random.ints(random.nextInt(5), 0, parts.size())
                                .mapToObj(parts::get)
                                .collect(Collectors.joining()))
                        .map(typed -> Spelling.forFile(name, typed))
                        .filter(value -> Syntax.fault(name, Spelling.forCommand(value), spec)
                                .isEmpty())
                        .findFirst()
                        .orElseThrow();
                assertThat(set(running, name, Spelling.forCommand(inFile)))
                        .as("%s %s", name, inFile)
                        .isInstanceOfSatisfying(ActionResult.Told.class, result -> expected.putAll(result.words()));
                starting.configure(name + " " + inFile);
            }
            starting.kill();
            starting.start();
            expected.forEach((name, value) -> assertThat(told(starting, name)).containsEntry(name, value));
        }
    }
}
