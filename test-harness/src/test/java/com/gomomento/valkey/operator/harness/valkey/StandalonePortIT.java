package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the core and the simulator's model take for granted about standalone servers. */
class StandalonePortIT extends RealServers {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @ParameterizedTest
    @EnumSource(Release.class)
    void aNewServerTakesNoWritesAndFeedsNoReplica(Release release) {
        ValkeyServer primary = primary(release);
        ValkeyServer replica = replica(release, primary);
        primary.kill();

        ValkeyServer fresh = servers.startInPlaceOf(primary, release);

        assertThat(fresh.call("SET", "key", "other")).startsWith("-READONLY");
        assertThat(answer(fresh).note()).isEmpty();
        assertThat(answer(fresh).link().orElseThrow().copied()).isFalse();
        Patience.until(
                LIMIT, "the replica to be turned away", () -> replica.log().contains("NOMASTERLINK"));
        assertThat(replica.call("GET", "key")).isEqualTo("value");
        assertThat(answer(replica).link().orElseThrow().copied()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void ofTwoOperatorsThatSawTheSameOnlyOneChangesTheRole(Release release) {
        ValkeyServer server = servers.standalone().start(release);
        try (GlideValkeyPort other = new GlideValkeyPort();
                StandalonePort.Session late = other.standalone().orElseThrow().open(target(server))) {
            Patience.until(LIMIT, "an answer", () -> late.look() instanceof StandaloneReport.Answer);
            try (StandalonePort.Session first = open(server)) {
                assertThat(first.lead("primary-1")).isInstanceOf(ActionResult.Applied.class);
            }

            assertThat(late.follow(servers.freeAddress(1), ValkeyServer.PORT, "late"))
                    .isInstanceOf(ActionResult.Unknown.class);
            assertThat(late.lead("later")).isInstanceOf(ActionResult.Unknown.class);
        }
        assertThat(answer(server).note()).isEqualTo("primary-1");
        assertThat(answer(server).link()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void aShutdownWaitsForALateReplicaUntilItIsToldNotTo(Release release) {
        ValkeyServer primary = primary(release);
        ValkeyServer heir = replica(release, primary);
        replica(release, primary).freeze();
        primary.call("SET", "key", "last");

        try (StandalonePort.Session session = open(primary)) {
            assertThat(session.beginShutdown()).isInstanceOf(ActionResult.Applied.class);
            Patience.until(
                    LIMIT,
                    "the shutdown to begin",
                    () -> session.look() instanceof StandaloneReport.Answer now && now.stopping());
            Patience.until(
                    LIMIT, "the last write", () -> heir.call("GET", "key").equals("last"));
            assertThat(session.awaitEnd()).isFalse();
            session.shutdownNow();
            assertThat(session.awaitEnd()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void aPromotionBeginsANewStreamAndASilentLinkIsDown(Release release) {
        ValkeyServer primary = primary(release);
        ValkeyServer replica = replica(release, primary);
        String stream = answer(primary).stream();
        assertThat(answer(replica).stream()).isEqualTo(stream);
        assertThat(answer(primary).replicas()).containsExactly(replica.ip());
        assertThat(port.sample(List.of(target(primary), target(replica))).values())
                .map(LoadSample::role)
                .containsExactly(Role.PRIMARY, Role.REPLICA);

        primary.freeze();
        Patience.until(
                LIMIT,
                "the link to count as down",
                () -> !answer(replica).link().orElseThrow().up());
        try (StandalonePort.Session session = open(replica)) {
            session.lead("primary-2");
        }

        assertThat(answer(replica).stream()).isNotEqualTo(stream);
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void aStrangerAtAnAddressIsNotTakenForTheServer(Release release) {
        ValkeyServer old = primary(release);
        Target doubted = target(old).onlyIf(answer(old).id());
        assertThat(port.standalone().orElseThrow().observe(List.of(doubted)).values())
                .singleElement()
                .isInstanceOf(StandaloneReport.Answer.class);
        old.kill();

        servers.startInPlaceOf(old, release);

        for (int look = 0; look < 3; look++) {
            assertThat(port.standalone().orElseThrow().observe(List.of(doubted)).values())
                    .singleElement()
                    .isInstanceOf(StandaloneReport.Silence.class);
        }
    }

    private ValkeyServer primary(Release release) {
        ValkeyServer server = servers.standalone().start(release);
        try (StandalonePort.Session session = open(server)) {
            assertThat(session.lead("primary-1")).isInstanceOf(ActionResult.Applied.class);
        }
        assertThat(server.call("SET", "key", "value")).isEqualTo("OK");
        return server;
    }

    private ValkeyServer replica(Release release, ValkeyServer primary) {
        ValkeyServer server = servers.start(release);
        try (StandalonePort.Session session = open(server)) {
            assertThat(session.follow(primary.ip(), ValkeyServer.PORT, "replica"))
                    .isInstanceOf(ActionResult.Applied.class);
        }
        Patience.until(
                LIMIT,
                "the copy",
                () -> answer(server).link().orElseThrow().up()
                        && primary.call("INFO", "replication").contains(server.ip() + ",port=6379,state=online"));
        return server;
    }

    private StandalonePort.Session open(ValkeyServer server) {
        StandalonePort.Session session = port.standalone().orElseThrow().open(target(server));
        Patience.until(LIMIT, "an answer", () -> session.look() instanceof StandaloneReport.Answer);
        return session;
    }

    private StandaloneReport.Answer answer(ValkeyServer server) {
        return Patience.untilFound(
                LIMIT,
                "an answer",
                () -> port.standalone().orElseThrow().observe(List.of(target(server))).values().stream()
                        .filter(StandaloneReport.Answer.class::isInstance)
                        .map(StandaloneReport.Answer.class::cast)
                        .findFirst());
    }

    private static Target target(ValkeyServer server) {
        return server.target().in(ClusterMode.STANDALONE);
    }
}
