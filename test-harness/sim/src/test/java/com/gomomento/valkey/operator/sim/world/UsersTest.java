package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which users change all the time, while servers and operators end and news is late. */
@Tag("long")
class UsersTest {
    @Test
    void justTheUsersOfTheSpecAreInForceInTheEnd() {
        assertThat(Themes.run(
                        80,
                        Happening.Kind.WISH_USERS,
                        Happening.Kind.WISH_USERS,
                        Happening.Kind.TAMPER_WITH_USERS,
                        Happening.Kind.KILL_SERVER,
                        Happening.Kind.DELETE_SUPPORT,
                        Happening.Kind.CRASH_IN_WRITE,
                        Happening.Kind.COMMAND_LOSSES,
                        Happening.Kind.WATCH_DEAF))
                .contains(
                        "said users set at run time",
                        "said users were changed by somebody else, setting them back",
                        "said ACL LOAD failed, will retry next tick");
    }
}
