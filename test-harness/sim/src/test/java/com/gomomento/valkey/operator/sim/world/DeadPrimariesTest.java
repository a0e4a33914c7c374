package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which primaries end, or seem to, much more often than in those of {@link SeedsTest}. */
@Tag("long")
class DeadPrimariesTest {
    @Test
    void replicasArePromotedInEveryWayAndNoInvariantBreaks() {
        assertThat(Themes.run(
                        80,
                        Happening.Kind.KILL_SERVER,
                        Happening.Kind.KILL_SERVER,
                        Happening.Kind.KILL_MAJORITY,
                        Happening.Kind.DELETE_POD,
                        Happening.Kind.FALSE_ALARM,
                        Happening.Kind.CRASH_IN_WRITE,
                        Happening.Kind.COMMAND_LOSSES))
                .contains(
                        "said primary has ended, issued FAILOVER FORCE on replica",
                        "said no quorum — issued TAKEOVER on replica",
                        "said pod of primary is being deleted, failover to replica");
    }

    @Test
    void falseAlarmsPromoteNobody() {
        assertThat(Themes.run(30, Happening.Kind.FALSE_ALARM))
                .contains("said connection to primary ended, nothing more to do")
                .doesNotContain(
                        "said primary has ended, issued FAILOVER FORCE on replica",
                        "said no quorum — issued TAKEOVER on replica");
    }
}
