package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.LoadLoop;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop;
import com.gomomento.valkey.operator.core.reconcile.Rest;
import com.gomomento.valkey.operator.core.reconcile.RestPace;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One operator process. As in the real program, a step for a cluster runs when a watch reports a change or when the
 * last step asked for it. It never runs two steps of one cluster at once. When the process ends, its ledgers and its mirror are
 * lost.
 */
final class SimOperator {

    private static final long WAKE_MILLIS = 1;
    private static final long LATER_MILLIS = 100;
    private static final int LARGE_FLEET = 1_000;

    /** How long the first step of a cluster waits for those of a large fleet. */
    private static final long CROWD_MILLIS = 10_000;

    private final Timeline timeline;
    private final Life life;
    private final ReconcileLoop loop;
    private final long lateMillis;
    private long writes;
    private long pausedUntilMillis;
    private int rounds;
    private final SortedMap<ClusterKey, Runner> runners = new TreeMap<>();

    /** A step that follows idle ones may be up to {@code lateMillis} after the last, though that has asked for an earlier one. */
    SimOperator(Timeline timeline, Life life, ReconcileLoop loop, long lateMillis) {
        this.lateMillis = lateMillis;
        this.timeline = timeline;
        this.life = life;
        this.loop = loop;
    }

    /** The ports of a process. They stop working when {@code life} ends. */
    record Ports(KubernetesPort kubernetes, ValkeyPort valkey) {}

    /** A write or a command of this process has taken effect. */
    void wrote() {
        writes++;
    }

    /** Plans a step for a cluster soon. */
    void wake(ClusterKey key) {
        runners.computeIfAbsent(key, Runner::new).wake();
    }

    void wakeAll() {
        runners.values().forEach(Runner::wake);
    }

    /** Begins no step for this long. */
    void pause(long millis) {
        pausedUntilMillis = timeline.nowMillis() + millis;
    }

    /** Does what the real program does after SIGTERM, when it has stopped its steps. */
    void finish() {
        pause(Duration.ofHours(1).toMillis());
        try {
            loop.lastTasks().forEach(Runnable::run);
        } catch (Life.Ended _) {
            // It has crashed meanwhile.
        }
    }

    /** Runs one round of samples. It counts as a step while it is under way. */
    void sample(LoadLoop load) {
        rounds++;
        try {
            load.step(timeline.now());
        } catch (Life.Ended _) {
            // It has crashed meanwhile.
        }
        rounds--;
    }

    long pausedForMillis() {
        return Math.max(0, pausedUntilMillis - timeline.nowMillis());
    }

    /** Returns how many steps are under way. */
    long steps() {
        return life.ended()
                ? 0
                : rounds
                        + runners.values().stream()
                                .filter(runner -> runner.stepping)
                                .count();
    }

    private final class Runner {

        private final ClusterKey key;
        private final Rest rest = new Rest();
        private Ledger ledger = Ledger.EMPTY;
        private boolean stepping;
        private boolean woken;
        private boolean hadTurn;

        private long timer;
        private int idleSteps;

        Runner(ClusterKey key) {
            this.key = key;
        }

        void wake() {
            if (!woken) {
                woken = true;
                if (!stepping) {
                    plan(WAKE_MILLIS);
                }
            }
        }

        private void plan(long delayMillis) {
            timer++;
            long mine = timer;
            timeline.after(delayMillis, () -> {
                if (mine == timer && !life.ended()) {
                    step();
                }
            });
        }

        /** In a large fleet, the first turn of a cluster only protects its primaries. */
        private void protect() {
            boolean well;
            try {
                well = loop.protect(key, timeline::now);
            } catch (Life.Ended _) {
                return;
            }
            stepping = false;
            plan(well && !woken ? CROWD_MILLIS : WAKE_MILLIS);
        }

        private void step() {
            if (pausedForMillis() > 0) {
                plan(pausedForMillis());
                return;
            }
            stepping = true;
            long before = writes;
            if (woken) {
                rest.end();
            }
            woken = false;
            boolean onlyProtects = !hadTurn && fleet() == LARGE_FLEET;
            hadTurn = true;
            if (onlyProtects) {
                protect();
                return;
            }

            ReconcileLoop.Outcome outcome;
            try {
                outcome = loop.step(key, ledger, timeline::now, rest);
            } catch (Life.Ended _) {
                return;
            }
            stepping = false;
            ledger = outcome.ledger();
            if (outcome.gone() && !woken) {
                runners.remove(key);
                return;
            }
            idleSteps = writes == before ? idleSteps + 1 : 0;
            long least = Math.max(WAKE_MILLIS, Math.min(lateMillis, idleSteps * LATER_MILLIS));
            plan(
                    woken
                            ? WAKE_MILLIS
                            : Math.max(least, millis(RestPace.requeueAfter(outcome, fleet(), timeline.now()))));
        }

        /** The several clusters of a world with rollouts stand for a large fleet. */
        private int fleet() {
            return runners.size() < RolloutScenarios.LEAST_CLUSTERS ? runners.size() : LARGE_FLEET;
        }

        private static long millis(Duration delay) {
            return delay.toMillis();
        }
    }
}
