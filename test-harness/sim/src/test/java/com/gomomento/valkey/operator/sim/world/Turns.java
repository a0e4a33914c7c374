package com.gomomento.valkey.operator.sim.world;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lets the cases of one long test take turns in CI, as {@code shares.txt} does for whole tests. */
final class Turns {

    private static final int SHARES = 5;

    private Turns() {}

    /** Returns every fourth case under {@code ./dev test ci}, which names a share from 1 to 4. Returns all cases elsewhere. */
    static <T> Stream<T> ofThisShare(List<T> cases) {
        String share = System.getenv("VALKEY_OPERATOR_TEST_SHARE");
        return IntStream.range(0, cases.size())
                .filter(index -> share == null || index % SHARES + 1 == Integer.parseInt(share))
                .mapToObj(cases::get);
    }
}
