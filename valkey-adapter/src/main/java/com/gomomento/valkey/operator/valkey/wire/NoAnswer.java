package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Thrown if a server doesn't answer a round trip. It may have run the commands. */
public final class NoAnswer extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient Unreachable report;

    NoAnswer(Unreachable report) {
        super(report.reason() + ": " + report.detail());
        this.report = report;
    }

    public NoAnswer(Unreachable.Reason reason, String detail) {
        this(new Unreachable(reason, detail));
    }

    /** Returns the failure of a round trip whose connection has ended. */
    static NoAnswer of(IOException failure) {
        NoAnswer result = failure instanceof ReplyBudget.Exceeded
                ? new NoAnswer(Unreachable.Reason.COMPLAINS, String.valueOf(failure.getMessage()))
                : outOfTime(Unreachable.Reason.OTHER, "the connection broke: " + failure.getMessage());
        result.initCause(failure);
        return result;
    }

    /** Returns the failure of a round trip that took longer than {@code limit}. */
    static NoAnswer late(Duration limit) {
        return outOfTime(Unreachable.Reason.TIMEOUT, "no answer within " + limit.toMillis() + " ms");
    }

    /**
     * Returns the failure of a wait that can time out because the operator itself was stalled, although the server has answered.
     * {@link SocketProbe#knock} does not use this, because it reads what has arrived before it gives up. So a dead server is never blamed on the
     * operator.
     */
    public static NoAnswer outOfTime(Unreachable.Reason reason, String detail) {
        return Deadline.isProcessLate() ? new NoAnswer(Unreachable.OPERATOR_LATE) : new NoAnswer(reason, detail);
    }

    /** Returns the report on a server for which {@link FanOut} has no result. Call it on the thread that has waited. */
    public static Unreachable withoutResult(String failure) {
        return Thread.currentThread().isInterrupted()
                ? Unreachable.INTERRUPTED
                : outOfTime(Unreachable.Reason.OTHER, failure).report();
    }

    /** Returns the name of the command whose reply was too large, if that is the reason. */
    public Optional<String> oversized() {
        return getCause() instanceof ReplyBudget.Exceeded exceeded ? Optional.of(exceeded.command()) : Optional.empty();
    }

    /** The same failure as a report for the observer. */
    public Unreachable report() {
        return report;
    }

    /** The reason for people, without credentials. */
    public String sentence() {
        return report.detail();
    }
}
