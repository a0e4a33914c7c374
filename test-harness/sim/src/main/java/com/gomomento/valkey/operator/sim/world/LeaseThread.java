package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.LeasePort;
import com.gomomento.valkey.operator.core.reconcile.Leadership;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.function.BooleanSupplier;

/** Takes the steps of one process's {@link Leadership}, by a clock that may be slow or fast. */
final class LeaseThread {

    private final Timeline timeline;
    private final int speedPercent;
    private final Leadership leadership;

    LeaseThread(Timeline timeline, LeasePort port, String pod, Journal journal, int speedPercent) {
        this.timeline = timeline;
        this.speedPercent = speedPercent;
        this.leadership = new Leadership(
                port, pod, journal, () -> Timeline.BEGINNING.plusMillis(timeline.nowMillis() * speedPercent / 100));
    }

    Leadership leadership() {
        return leadership;
    }

    void run(Life life, SimOperator operator, BooleanSupplier ready) {
        if (life.ended()) {
            return;
        }
        long pause = operator.pausedForMillis();
        if (pause == 0) {
            pause = leadership.step(ready.getAsBoolean(), operator::wakeAll).toMillis() * 100 / speedPercent;
        }
        timeline.after(pause, () -> run(life, operator, ready));
    }
}
