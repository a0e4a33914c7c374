package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.plan.MoveLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is written on the pods of a shard after a move from it has harmed clients.
 *
 * @param retryAt when the failed action was due again, in whole milliseconds. It tells one failure from the next.
 * @param count how many such failures came soon after one another, 1 or more
 * @param limits what the pods had then
 * @param sentence what happened
 */
record HarmNote(Instant retryAt, int count, MoveLimits limits, String sentence) {

    private static final Pattern FORM = Pattern.compile("at=(\\d{1,15}),count=([1-9]\\d{0,8}),"
            + "cpu=([1-9]\\d{0,17}),memory=(\\d{1,18}),timeout=(\\d{1,18}):\\s(.+)");

    /** Reads an annotation. Empty if somebody has spoiled it. */
    static Optional<HarmNote> parse(String text) {
        Matcher note = FORM.matcher(text);
        return note.matches()
                ? Optional.of(new HarmNote(
                        Instant.ofEpochMilli(Long.parseLong(note.group(1))),
                        Integer.parseInt(note.group(2)),
                        MoveLimits.NONE
                                .withCpu(Long.parseLong(note.group(3)))
                                .withMemory(Long.parseLong(note.group(4)))
                                .withNodeTimeout(Duration.ofMillis(Long.parseLong(note.group(5)))),
                        note.group(6)))
                : Optional.empty();
    }

    String text() {
        return "at=" + retryAt.toEpochMilli() + ",count=" + count + ",cpu=" + limits.cpuMillis() + ",memory="
                + limits.memoryBytes() + ",timeout=" + timeout(limits) + ": " + sentence;
    }

    /** True unless the pods have got more CPU, memory or a longer node timeout since. With those, another try may succeed. */
    boolean holdsFor(MoveLimits now) {
        return now.cpuMillis() <= limits.cpuMillis()
                && (limits.memoryBytes() == 0 || (now.memoryBytes() != 0 && now.memoryBytes() <= limits.memoryBytes()))
                && timeout(now) <= timeout(limits);
    }

    private static long timeout(MoveLimits limits) {
        return limits.nodeTimeout().orElse(Duration.ZERO).toMillis();
    }
}
