package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.port.LeasePort;
import com.gomomento.valkey.operator.core.port.LeasePort.Lease;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Who leads. Time passes in seconds, and each operator takes its step when it is due. */
class LeadershipTest {
    private final List<Operator> running = new ArrayList<>();
    private final Set<String> pods = new HashSet<>();
    private Instant now = Scene.NOW;
    private Lease lease = Lease.NONE;
    private boolean refusesWrites;
    private int writes;

    private final class Operator implements LeasePort {
        final String name;
        final Leadership leadership;
        final List<String> said = new ArrayList<>();
        boolean ready = true;
        boolean reachesApi = true;
        int calls;
        int changes;
        Instant due = now;

        Operator(String name) {
            this.name = name;
            this.leadership = new Leadership(this, name, entry -> said.add(entry.message()), () -> now);
            running.add(this);
            pods.add(name);
        }

        boolean leads() {
            return leadership.leads();
        }

        @Override
        public Optional<Lease> read() {
            calls++;
            return reachesApi ? Optional.of(lease) : Optional.empty();
        }

        @Override
        public Optional<Lease> replace(Lease seen, String holder, long silentServers) {
            if (reachesApi && !refusesWrites && seen.equals(lease)) {
                writes++;
                lease = new Lease(holder, "renewal " + writes, silentServers, "version " + writes);
            }
            return read();
        }

        @Override
        public Optional<Set<String>> otherOperators() {
            Set<String> others = new HashSet<>(pods);
            others.remove(name);
            return reachesApi ? Optional.of(others) : Optional.empty();
        }

        void cannotReachAServer() {
            Scene scene = Scene.active(1, 1);
            scene.node(0, 1).frozen().ready = true;
            leadership.count(Scene.KEY, scene.observation());
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            for (Operator operator : running) {
                if (!operator.due.isAfter(now)) {
                    operator.due = now.plus(operator.leadership.step(operator.ready, () -> operator.changes++));
                }
            }
            now = now.plusSeconds(1);
        }
    }

    @Test
    void aSingleOperatorLeadsAtOnceAndInSilenceAlthoughItsPredecessorHoldsTheLease() {
        lease = new Lease("dead", "a moment ago", 0, "old");
        Operator only = new Operator("only");
        for (int second = 0; second < 20; second++) {
            assertThat(only.leads()).isTrue();
            pass(1);
        }
        assertThat(lease.holder()).isEqualTo("only");
        assertThat(only.leadership.isAlone()).isTrue();

        only.reachesApi = false;
        pass(60);
        assertThat(only.leads()).isTrue();
        assertThat(only.said).isEmpty();
    }

    @Test
    void aSecondOperatorStandsByFromItsFirstLookAndShowsThatItLives() {
        Operator first = new Operator("first");
        pass(1);
        Operator second = new Operator("second");
        pass(1);
        assertThat(second.leads()).isFalse();

        pass(60);
        assertThat(first.leads()).isTrue();
        assertThat(second.said).containsExactly("operator stands by", "standby tick", "standby tick", "standby tick");
    }

    @Test
    void aHolderWithoutAKnownPodCountsOnceItRenews() {
        new Operator("outside");
        pods.clear();
        pass(1);
        Operator second = new Operator("second");
        pass(1);
        assertThat(second.leads()).isTrue();
        pass(2);
        assertThat(second.leads()).isFalse();
    }

    @Test
    void aPausedLeadIsReplacedAndDoesNotActWhenItWakesUp() {
        Operator first = new Operator("first");
        Operator second = new Operator("second");
        pass(5);
        running.remove(first);
        pass(13);
        assertThat(second.leads()).isFalse();
        pass(4);
        assertThat(second.leads()).isTrue();
        assertThat(second.changes).isEqualTo(2);
        assertThat(first.leads()).isFalse();

        running.add(first);
        pass(5);
        assertThat(lease.holder()).isEqualTo("second");
        assertThat(first.leads()).isFalse();
    }

    @Test
    void aReleasedLeaseIsTakenAtTheNextLookAndNotByItsFormerHolder() {
        Operator first = new Operator("first");
        Operator second = new Operator("second");
        pass(4);
        first.leadership.release();
        pods.remove("first");
        pass(1);

        assertThat(lease.holder()).isEqualTo("second");
        assertThat(second.leads()).isTrue();
        assertThat(second.leadership.isAlone()).isTrue();
    }

    @Test
    void anOperatorWithoutTheApiServerStandsBy() {
        Operator first = new Operator("first");
        Operator second = new Operator("second");
        pass(5);
        second.reachesApi = false;
        pass(60);
        assertThat(List.of(first.leads(), second.leads())).containsExactly(true, false);

        second.reachesApi = true;
        first.reachesApi = false;
        pass(19);
        assertThat(List.of(first.leads(), second.leads())).containsExactly(false, true);

        second.reachesApi = false;
        pass(60);
        first.reachesApi = true;
        second.reachesApi = true;
        pass(19);
        assertThat(first.leads()).isNotEqualTo(second.leads());
    }

    @Test
    void theLeaseGoesToTheOperatorThatReachesMoreServers() {
        Operator first = new Operator("first");
        Operator second = new Operator("second");
        first.cannotReachAServer();
        second.cannotReachAServer();
        pass(60);
        assertThat(lease.holder()).isEqualTo("first");

        second.leadership.forget(Scene.KEY);
        pass(6);
        assertThat(lease.holder()).isEqualTo("first");
        pass(6);
        assertThat(List.of(first.leads(), second.leads())).containsExactly(false, true);
        pass(60);
        assertThat(lease.holder()).isEqualTo("second");
    }

    @Test
    void anOperatorThatTakesTheLeaseFromALivingLeadWaitsUntilThatHasNoticed() {
        Operator first = new Operator("first");
        Operator second = new Operator("second");
        pass(10);
        first.cannotReachAServer();
        for (int seconds = 0; seconds < 20; seconds++) {
            pass(1);
            assertThat(first.leads() && second.leads()).as("both lead").isFalse();
        }
        assertThat(second.leads()).isTrue();
    }

    @Test
    void anOperatorWhoseWatchesHaveNotListedTakesNoLease() {
        new Operator("starting").ready = false;
        pass(30);
        assertThat(lease).isEqualTo(Lease.NONE);
    }

    @Test
    void withoutTheRightAllActAndSeldomAsk() {
        refusesWrites = true;
        Operator first = new Operator("first");
        pass(1);
        assertThat(first.said).isEmpty();
        Operator second = new Operator("second");
        for (int i = 0; i < 90; i++) {
            pass(1);
            assertThat(List.of(first.leads(), second.leads())).containsOnly(true);
        }
        assertThat(second.said).hasSize(3).containsOnly("Lease cannot be written, so all operators act");
        assertThat(second.calls).isEqualTo(6);
    }

    @Test
    void aLabelOnTheLeaseIsNoRenewal() {
        lease = new Lease("dead", "long ago", 0, "old");
        Operator only = new Operator("only");
        pass(2);
        lease = new Lease("dead", "long ago", 0, "labelled");
        pass(2);
        assertThat(only.leads()).isTrue();
    }
}
