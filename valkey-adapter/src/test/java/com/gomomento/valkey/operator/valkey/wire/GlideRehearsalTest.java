package com.gomomento.valkey.operator.valkey.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rehearsal that fails tells nobody, and leaves its work to the first real read. */
class GlideRehearsalTest {

    @Test
    void goesTheWholeWayThroughGlide() {
        assertThat(GlideLibrary.fault()).isEmpty();

        assertThat(GlideRehearsal.run()).isTrue();
    }

    /** The library is published with this dependency, so it must load on the laptops and servers of others, too. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "linux/x86_64/libglide_rs.so",
                "linux/aarch64/libglide_rs.so",
                "osx/aarch64/libglide_rs.dylib",
                "osx/x86_64/libglide_rs.dylib"
            })
    void theDependencyHasTheNativeCodeOfEachSystem(String file) {
        assertThat(GlideRehearsalTest.class.getResource("/natives/" + file)).isNotNull();
    }
}
