package com.gomomento.valkey.operator.core.reconcile.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoverAccessTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        user app on nopass ~* &* +@all             | user app on nopass %R~* &* +@all -@write
        user app on nopass allkeys +get            | user app on nopass %R~* +get -@write
        user app on nopass %RW~a:* %W~b:* %R~c +get | user app on nopass %R~a:* %R~c +get -@write
        user app on nopass ~a +get (~b~c +set)     | user app on nopass %R~a +get -@write (%R~b~c +set -@write)
        user _replication on nopass ~* +@all       | user _replication on nopass ~* +@all
        """)
    void clientsKeepOnlyTheirRightsToRead(String user, String readOnly) {
        assertThat(MoverAccess.readOnly(user)).isEqualTo(readOnly);
    }

    /** The users of a closed server can't show what clients may run later. An administrator's rights must not hide what applications lack. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        user default on #1 ~* +@all -@admin;user root on #2 ~* +@all               | ~* &* +@all -@admin
        user default off;user a on #1 ~a:* +get (~b +set);user b on #2 ~b +get     | ~* &* +get (~* &* +set)
        user default off;user _operator on #1 +@all                                | -@all
        """)
    void anImportGetsAUserWithTheCommandsOfClientsThatCannotLogIn(String users, String rights) {
        assertThat(MoverAccess.clientRights(users.replace(';', '\n')))
                .isEqualTo("user _operator-client-rights off " + rights);
    }
}
