package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The comparison of outputs overlooks what varies, and nothing else. */
class ShownOutputTest {
    private static final String SHOWN = "NAME          READY  AGE\nsample-37dad  6/6    12s  ...\n";

    @Test
    void namesAgesAndWidthsMayDiffer() {
        assertThat(ShownOutput.missing(SHOWN, "NAME READY AGE\nother\nsample-00001 6/6 3m2s and more\n"))
                .isEmpty();
    }

    @Test
    void wordsAndCountsMayNot() {
        assertThat(ShownOutput.missing(SHOWN, "NAME STATE AGE\nsample-37dad 5/6 12s\n"))
                .hasSize(2);
    }
}
