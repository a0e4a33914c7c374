package com.gomomento.valkey.operator.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes of a user close its connections. */
class AccountTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
    false, on #a ~x -@all +get,        on #a #b ~x -@all +get
    true,  on #a #b ~x -@all +get,     on #b ~x -@all +get
    true,  on nopass ~* +@all,         off -@all
    true,  on nopass ~* +@all,         on #a ~* +@all
    false, off -@all,                  on nopass ~* +@all
    false, on #a ~x -@all +get,        on #a ~y ~x -@all +set +get +del
    false, on #a %R~x &c -@all +get,   on #a ~x &* +@all
    false, on #a -@all +@read -keys,   on #a -@all +@read
    true,  on #a -@all +@read,         on #a -@all +@read -keys
    true,  on #a -@all -get +@read,    on #a -@all +@read -get
    true,  on #a ~x -@all +get,        on #a %R~x -@all +get
    true,  on #a &c -@all +subscribe,  on #a ~* resetchannels -@all +subscribe
    true,  on #a +@all,                on #a +@all -monitor
    true,  on #a -@all (~x -@all +get), on #a ~x -@all +set (~y -@all +get)
    false, on #a -@all (~x -@all +get), on #a ~x -@all +get
    """)
    void onlyALossDoes(boolean closes, String before, String after) {
        assertThat(account(before).losesTo(account(after))).isEqualTo(closes);
    }

    @Test
    void aLineIsReadBackAndShowsNoHash() {
        Account account = account("on sanitize-payload #abc ~(a)b alldbs -@all +get (~c -@all +set)");
        assertThat(account.line()).isEqualTo("user app on #abc ~(a)b -@all +get (~c -@all +set)");
        assertThat(account.toString()).doesNotContain("abc");
    }

    private static Account account(String rules) {
        return Account.parse("user app " + rules).orElseThrow();
    }
}
