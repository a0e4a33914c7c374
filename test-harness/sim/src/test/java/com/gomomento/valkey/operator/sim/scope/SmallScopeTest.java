package com.gomomento.valkey.operator.sim.scope;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.sim.bugs.HistoricalBug;
import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.world.Program;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every state of the smallest clusters. The larger ones take longer and are gone through by {@code ./dev sim --small-scope}. */
@Tag("long")
class SmallScopeTest {

    private static final int MOST_STATES = 200_000;
    private static final int QUICK = 7;

    /** Two tests judge the same states, so these are gone through once. */
    private static final Map<Scope, SmallScope.Result> OF_PRODUCTION = new ConcurrentHashMap<>();

    private static SmallScope.Result ofProduction(Scope scope) {
        return OF_PRODUCTION.computeIfAbsent(scope, _ -> explore(scope, Program.PRODUCTION));
    }

    private static SmallScope.Result explore(Scope scope, Program program) {
        SmallScope.Result result = SmallScope.explore(scope, program, MOST_STATES);
        System.out.println(result);
        return result;
    }

    static Stream<Scope> quick() {
        return Scope.all().stream().limit(QUICK);
    }

    static Stream<Scope> quickAndLargest() {
        return Stream.concat(quick(), Stream.of(Scope.all().getLast()));
    }

    @ParameterizedTest
    @MethodSource("quickAndLargest")
    void inNoStateAnOperatorDoesWhatItMustNot(Scope scope) {
        SmallScope.Result result = ofProduction(scope);
        assertThat(result.violation()).as("after %s", result.path()).isEmpty();
        assertThat(result.complete()).isTrue();
    }

    /**
     * A cluster that stands and loses anything once comes back from every state. So does one without faults. The known
     * traps begin when a primary lives on after its pod was deleted, until its successor starts. They lose no data, and are
     * of two kinds:
     *
     * <ol>
     *   <li>The old primary receives slots and dies. Its successor believes that the sender owns them, and the sender does
     *       not claim them.
     *   <li>A third node gets to know the old primary only after the successor has claimed the same slots with the same
     *       config epoch. It then believes for ever that the dead one owns them.
     * </ol>
     */
    @ParameterizedTest
    @MethodSource("quick")
    void fromEveryStateButTheKnownTrapsAWayLeadsToAllAsWished(Scope scope) {
        SmallScope.Result result = ofProduction(scope);
        assertThat(result.goals()).isPositive();
        assertThat(result.traps()).as("after %s", result.path()).isLessThanOrEqualTo(scope.knownTraps());
    }

    @ParameterizedTest
    @CsvSource({
        "ForgetBeforeTheVote, S7 Forget after failover",
        "ForgetWithoutALook, S6 Drain",
        "ForgetWhileThePodEnds, S8 Forget is final"
    })
    void aKnownBugIsFound(String name, String invariant) {
        Program program = HistoricalBug.all().stream()
                .filter(bug -> bug.name().equals(name))
                .findFirst()
                .orElseThrow()
                .program();
        // A bug may break another invariant first in some scope, so that the next is looked at.
        assertThat(quickAndLargest()
                        .filter(scope -> scope.faults() > 0 || scope.thenShards() < scope.shards())
                        .flatMap(scope -> explore(scope, program).violation().stream())
                        .map(Violation::invariant)
                        .filter(invariant::equals)
                        .findFirst())
                .as("a scope in which %s breaks %s", name, invariant)
                .isPresent();
    }

    @Test
    void theSameScopeHasTheSameStatesEachTime() {
        Scope scope = Scope.all().get(1);
        assertThat(explore(scope, Program.PRODUCTION)).isEqualTo(ofProduction(scope));
    }
}
