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
}
