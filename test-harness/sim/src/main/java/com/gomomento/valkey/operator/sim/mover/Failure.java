package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.MoverReport;

/** Ends a mover before its work is done. */
final class Failure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final MoverReport.Stage stage;

    Failure(String why) {
        this(why, MoverReport.Stage.FAILED);
    }

    private Failure(String why, MoverReport.Stage stage) {
        super(why, null, false, false);
        this.stage = stage;
    }

    static Failure refusal(String why) {
        return new Failure(why, MoverReport.Stage.REFUSED);
    }

    MoverReport report(boolean clean) {
        return new MoverReport(stage, String.valueOf(getMessage()), MoverReport.Progress.NONE, clean);
    }
}
