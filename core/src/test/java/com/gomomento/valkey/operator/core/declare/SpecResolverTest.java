package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.Catalog.Unusable;
import com.gomomento.valkey.operator.core.declare.UserDeclaration.Permission;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpecResolverTest {

    private static final String HASH = "2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b";

    private final Declarations world = new Declarations();

    @Test
    void resolvesAPlainCluster() {
        assertThat(spec())
                .isEqualTo(new ClusterSpec(
                        new ClusterKey("shop", "orders"),
                        7,
                        3,
                        1,
                        new ServerSpec(
                                "docker.io/valkey/valkey:9.1.2",
                                new ServerVersion(9, 1, 2),
                                new Resources("500m", "1Gi", 1L << 30),
                                new TreeMap<>()),
                        Placement.ANYWHERE,
                        List.of(),
                        new TreeMap<>(),
                        PodOptions.NONE,
                        Endpoint.PLAIN));
    }

    @Test
    void letsTheNearerConfigWinDirectiveByDirective() {
        world.image("valkey-8-1", "docker.io/valkey/valkey:8.1.4", "8.1.4")
                .config("root", "", "valkey-8-1", "1", "2Gi", Map.of("hz", "10", "maxclients", "100", "save", "900 1"))
                .config("middle", "root", "", "2", "", Map.of("MaxClients", "200"))
                .config("production", "middle", "valkey-9-1", "", "", Map.of("hz", "20", "save", ""));

        ServerSpec server = spec().server();

        assertThat(server.version()).isEqualTo(new ServerVersion(9, 1, 2));
        assertThat(server.resources()).isEqualTo(new Resources("2", "2Gi", 2L << 30));
        assertThat(server.directives()).isEqualTo(Map.of("hz", "20", "maxclients", "200", "save", "\"\""));
    }

    @Test
    void followsAChainOfAnyDepth() {
        world.config("production", "c1", "", "", "", Map.of());
        for (int link = 1; link < 500; link++) {
            world.config("c" + link, "c" + (link + 1), "", "", "", Map.of());
        }
        world.config("c500", "", "valkey-9-1", "1", "1Gi", Map.of("hz", "7"));

        assertThat(spec().server().directives()).isEqualTo(Map.of("hz", "7"));
    }

    @Test
    void showsTheLoopThatConfigsForm() {
        world.config("production", "a", "", "", "", Map.of())
                .config("a", "b", "", "", "", Map.of())
                .config("b", "a", "", "", "", Map.of());

        assertThat(sentence()).isEqualTo("ValkeyConfigs inherit from each other in a loop: a -> b -> a");
    }

    @Test
    void showsALoopOfOne() {
        world.config("production", "production", "", "", "", Map.of());

        assertThat(sentence()).isEqualTo("ValkeyConfigs inherit from each other in a loop: production -> production");
    }

    @Test
    void namesAMissingConfig() {
        world.configRef = "staging";

        assertThat(sentence())
                .isEqualTo(
                        "spec.configRef is 'staging', and there is no ValkeyConfig of that name; this cluster may use these ValkeyConfigs: production");
    }

    @Test
    void namesAMissingLink() {
        world.config("production", "a", "", "", "", Map.of()).config("a", "gone", "", "", "", Map.of());

        assertThat(sentence())
                .isEqualTo("baseRef of ValkeyConfig 'a' is 'gone', and there is no ValkeyConfig of that name");
    }

    @Test
    void saysWhyALinkCannotBeRead() {
        world.config("production", "a", "", "", "", Map.of())
                .unreadableConfig("a", "spec.valkey.save is a list, allowed is text");

        assertThat(sentence()).isEqualTo("ValkeyConfig 'a' can't be read: spec.valkey.save is a list, allowed is text");
    }

    @Test
    void namesAnUnregisteredImage() {
        world.config("production", "base", "", "", "", Map.of()).config("base", "", "valkey-7", "1", "1Gi", Map.of());

        assertThat(sentence())
                .isEqualTo("imageRef of ValkeyConfig 'base' is 'valkey-7', and there is no ValkeyImage of that name");
    }

    @Test
    void saysWhyAnImageCannotBeRead() {
        world.images.put("valkey-9-1", new Unusable<>("spec.version is missing"));

        assertThat(sentence()).isEqualTo("ValkeyImage 'valkey-9-1' can't be read: spec.version is missing");
    }

    /** Images of v0.6 may say {@code 9.0}, without a patch number. */
    @ParameterizedTest
    @ValueSource(strings = {"8.0.0", "8.1.4", "9.0.1", "9.1.2", "9.1.99", "9.1.0-rc1", "9.0"})
    void acceptsServersOf8_0To9_1(String version) {
        world.image("valkey-9-1", "docker.io/valkey/valkey:x", version);

        assertThat(spec().server().version()).isEqualTo(ServerVersion.parse(version));
    }

    @ParameterizedTest
    @ValueSource(strings = {"7.2.5", "10.0.0", "9", "latest", "9.1.2.3"})
    void refusesOtherServers(String version) {
        world.image("valkey-9-1", "docker.io/valkey/valkey:x", version);

        assertThat(sentence())
                .isEqualTo("version of ValkeyImage 'valkey-9-1' is '" + version
                        + "', allowed is 8.0 to 9.x, as major.minor or major.minor.patch");
    }

    @Test
    void wantsOnlyAnImageSomewhereInTheChain() {
        world.config("production", "base", "", "", "", Map.of()).config("base", "", "", "", "", Map.of());

        assertThat(sentence()).isEqualTo("imageRef is missing, set it in ValkeyConfig 'production' or 'base'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "two", "1Kx", "100u", "1e30", "1e", "500 m"})
    void refusesACpuThatIsNoAmountAboveZero(String cpu) {
        world.config("production", "", "valkey-9-1", cpu, "1Gi", Map.of());

        assertThat(sentence())
                .isEqualTo("resources.cpu of ValkeyConfig 'production' is '" + cpu
                        + "', allowed is a quantity from 1m to 4096, such as 500m or 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "15Mi", "512m", "1gb", "-1Gi"})
    void refusesAMemoryThatNoServerRunsIn(String memory) {
        world.config("production", "", "valkey-9-1", "1", memory, Map.of());

        assertThat(sentence())
                .isEqualTo("resources.memory of ValkeyConfig 'production' is '" + memory
                        + "', allowed is a quantity of 16Mi or more, such as 512Mi or 4Gi");
    }

    @ParameterizedTest
    @ValueSource(strings = {"100mb", "1gb", "1g", "1073741824", "1k"})
    void acceptsAMaxmemoryWithinTheMemory(String maxmemory) {
        world.directives(Map.of("maxmemory", maxmemory));

        assertThat(spec().server().directives()).isEqualTo(Map.of("maxmemory", maxmemory));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1025mb", "2gb", "1073741825", "-1", "75%", "9999999999999999999gb", ""})
    void refusesAMaxmemoryThatIsNoPartOfTheMemory(String maxmemory) {
        world.config("production", "base", "", "", "", Map.of())
                .config("base", "", "valkey-9-1", "1", "1Gi", Map.of("maxmemory", maxmemory));

        assertThat(sentence())
                .isEqualTo("maxmemory of ValkeyConfig 'base' is '" + maxmemory + "', allowed is 1 byte to"
                        + " resources.memory (1Gi = 1073741824 bytes); the largest safe value is 812mb");
    }

    @ParameterizedTest
    @ValueSource(strings = {"logfile", "LOGFILE", "tls-port", "tls-anything", "cluster-announce-ip", "primaryauth"})
    void refusesADirectiveThatTheOperatorOwns(String directive) {
        world.directives(Map.of(directive, "1"));

        assertThat(sentence())
                .isEqualTo("valkey of ValkeyConfig 'production' sets '" + directive.toLowerCase(Locale.ROOT)
                        + "', but only the operator may set it");
    }

    @Test
    void overridesNoDirectiveInSilence() {
        List<String> lines = ServerConfig.file().lines().toList();
        int user = lines.indexOf("include " + ServerConfig.DIRECTIVES_DIR + "/*.conf");
        List<String> written =
                lines.stream().map(line -> line.substring(0, line.indexOf(' '))).toList();

        assertThat(written).contains("port", "aclfile", "cluster-node-timeout", "include");
        for (String directive : written) {
            switch (new Declarations().directives(Map.of(directive, "77")).resolve()) {
                case Resolution.Resolved(ClusterSpec spec)
                when spec.server().directives().isEmpty() ->
                    assertThat(spec.server().ignored()).containsExactly(directive);
                case Resolution.Resolved(ClusterSpec spec) -> {
                    assertThat(written.lastIndexOf(directive))
                            .as(
                                    "line of %s; the user's file, which overrides it, is included in line %s",
                                    directive, user)
                            .isLessThan(user);
                    assertThat(PodRecipe.of(spec).directives()).isEqualTo(directive + " 77\n");
                }
                case Resolution.Unusable(String sentence) ->
                    assertThat(sentence).contains("'" + directive + "'");
            }
        }
    }

    @Test
    void usesMostOfTheMemoryForDataUnlessTheUserSaysHowMuch() {
        long bytes = spec().server().resources().memoryBytes();
        assertThat(ServerConfig.arguments(spec())).containsSequence("--maxmemory", Long.toString(bytes / 100 * 70));

        world.directives(Map.of("maxmemory", "77"));
        assertThat(ServerConfig.arguments(spec())).doesNotContain("--maxmemory");
    }

    /** Otherwise a drained machine costs clients the node time-out and an election in each shard. */
    @Test
    void aPrimaryThatIsToldToEndHandsOverWhereItsReleaseCan() {
        assertThat(ServerConfig.arguments(spec())).containsSequence("--shutdown-on-sigterm", "failover");
        world.directives(Map.of("shutdown-on-sigterm", "nosave"));
        assertThat(ServerConfig.arguments(spec())).doesNotContain("--shutdown-on-sigterm");
    }

    @Test
    void writesAnEmptyValueSoThatTheServerReadsIt() {
        world.directives(Map.of("notify-keyspace-events", ""));
        assertThat(PodRecipe.of(spec()).directives()).isEqualTo("notify-keyspace-events \"\"\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"900 1\nport 1", "a\rb", "a\u0000b", "a\u007fb", "a\tb"})
    void refusesAValueThatWouldBreakOutOfItsLine(String value) {
        world.directives(Map.of("save", value));

        assertThat(sentence())
                .isEqualTo("valkey of ValkeyConfig 'production' sets 'save' to a value with a line break or another"
                        + " control character, but a value must be one line of text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hz 10\nport", "a b", "#hz", ""})
    void refusesADirectiveThatIsNoName(String directive) {
        world.directives(Map.of(directive, "1"));

        assertThat(sentence())
                .isEqualTo("valkey of ValkeyConfig 'production' has directive '"
                        + directive.replace('\n', '?')
                        + "', but the name of a directive may contain only letters, digits, '-', '_' and '.'");
    }

    @Test
    void refusesADirectiveThatStandsTwice() {
        world.directives(Map.of("hz", "10", "HZ", "20"));

        assertThat(sentence())
                .isEqualTo(
                        "valkey of ValkeyConfig 'production' sets 'hz' twice, under different names or spellings; remove one");
    }

    @ParameterizedTest
    @CsvSource({"0, 'spec.shards is 0, allowed is 1 to 16384'", "16385, 'spec.shards is 16385, allowed is 1 to 16384'"})
    void refusesShardsThatSlotsCannotBeDividedBy(int shards, String sentence) {
        world.shards = shards;

        assertThat(sentence()).isEqualTo(sentence);
    }

    @Test
    void refusesFewerReplicasThanNone() {
        world.replicasPerShard = -1;

        assertThat(sentence()).isEqualTo("spec.replicasPerShard is -1, allowed is 0 or more");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.b", "-a", "a-", "9lives", "Orders"})
    void refusesANameFromWhichNoOtherNameCanBeMade(String name) {
        world.name = name;

        assertThat(sentence())
                .isEqualTo("metadata.name is '" + name + "', but it may have at most 57 lower-case letters, digits and"
                        + " '-', must start with a letter and must not end with '-'");
    }

    @Test
    void countsThePodsSuffixIntoTheNamesLength() {
        world.name = "a".repeat(57);
        assertThat(spec().key().name()).hasSize(57);

        world.name = "a".repeat(58);
        assertThat(sentence()).startsWith("metadata.name is 'aaaa");
    }

    @Test
    void refusesAnnotationsUnderTheOperatorsPrefix() {
        world.podAnnotations.put("valkey.gomomento.com/template", "x");

        assertThat(sentence())
                .isEqualTo("spec.podAnnotations has 'valkey.gomomento.com/template', but the prefix"
                        + " valkey.gomomento.com/ is reserved for the operator");
    }

    @Test
    void takesTheDefaultZoneSpreadOnlyWhereNoneIsDeclared() {
        assertThat(placement(ZoneSpread.REQUIRED).zoneSpread()).isEqualTo(ZoneSpread.REQUIRED);

        world.zoneSpread = Optional.of(ZoneSpread.BEST_EFFORT);

        assertThat(placement(ZoneSpread.REQUIRED).zoneSpread()).isEqualTo(ZoneSpread.BEST_EFFORT);
    }

    @Test
    void carriesPlacementAndAnnotationsOver() {
        Toleration toleration = new Toleration(
                Optional.of("dedicated"), Optional.empty(), Optional.empty(), Optional.empty(), OptionalLong.empty());
        world.zones = List.of("a", "b");
        world.nodeSelector.put("disk", "fast");
        world.tolerations = List.of(toleration);
        world.podAnnotations.put("team", "shop");

        assertThat(spec().placement())
                .isEqualTo(new Placement(
                        List.of("a", "b"), ZoneSpread.BEST_EFFORT, Map.of("disk", "fast"), List.of(toleration)));
        assertThat(spec().podAnnotations()).isEqualTo(Map.of("team", "shop"));
    }

    @Test
    void tellsAllProblemsAtOnceButNotEndlessly() {
        world.shards = 0;
        world.replicasPerShard = -1;

        world.configRef = "gone";
        world.acl = List.of(user("a", new Permission("r1", List.of(), List.of())), user("b c"), user("d e"));

        assertThat(sentence())
                .startsWith("spec.shards is 0")
                .contains("; spec.replicasPerShard is -1", "; spec.configRef is 'gone'")
                .endsWith("; and 1 more; this cluster may use these ValkeyConfigs: production");
    }

    private static UserDeclaration user(String name, Permission... permissions) {
        return new UserDeclaration(name, List.of(HASH), List.of(permissions));
    }

    private Placement placement(ZoneSpread defaultZoneSpread) {
        return Declarations.resolved(world.resolve(defaultZoneSpread)).placement();
    }

    private ClusterSpec spec() {
        return world.spec();
    }

    private String sentence() {
        return world.sentence();
    }
}
