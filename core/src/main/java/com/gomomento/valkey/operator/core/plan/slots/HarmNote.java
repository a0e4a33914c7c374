package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.plan.KeySize;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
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
 * @param sentence what happened, for people
 * @param lost whether keys were missing on the target
 * @param key the key that blocked the source, if a key is to blame
 */
record HarmNote(Instant retryAt, int count, MoveLimits limits, String sentence, boolean lost, Optional<KeySize> key) {

    /** The values in braces come last, so that earlier releases take them for a part of the sentence. */
    private static final Pattern FORM = Pattern.compile("at=(\\d{1,15}),count=([1-9]\\d{0,8}),"
            + "cpu=([1-9]\\d{0,17}),memory=(\\d{1,18}),timeout=(\\d{1,18}):\\s(.+?)(?:\\s\\{lost=(true|false)"
            + "(?:,slot=(\\d{1,5}),database=(\\d{1,9}),bytes=(\\d{1,18}),key=\"([^\"]*)\")?})?");

    /** Returns the note for the reason that the Valkey port has given. Earlier releases stored nothing but that reason. */
    static HarmNote of(Instant retryAt, int count, MoveLimits limits, String reason) {
        return new HarmNote(retryAt, count, limits, reason, MoveHarm.isLoss(reason), MoveHarm.key(reason));
    }

    /** Reads an annotation. Empty if somebody has spoiled it. */
    static Optional<HarmNote> parse(String text) {
        Matcher note = FORM.matcher(text);
        if (!note.matches()) {
            return Optional.empty();
        }
        Instant retryAt = Instant.ofEpochMilli(Long.parseLong(note.group(1)));
        int count = Integer.parseInt(note.group(2));
        MoveLimits limits = MoveLimits.NONE
                .withCpu(Long.parseLong(note.group(3)))
                .withMemory(Long.parseLong(note.group(4)))
                .withNodeTimeout(Duration.ofMillis(Long.parseLong(note.group(5))));
        if (note.group(7) == null) {
            return Optional.of(of(retryAt, count, limits, note.group(6)));
        }
        Optional<KeySize> key = Optional.ofNullable(note.group(11))
                .map(name -> new KeySize(
                        Integer.parseInt(note.group(8)),
                        Integer.parseInt(note.group(9)),
                        name,
                        Long.parseLong(note.group(10)),
                        0));
        return Optional.of(
                new HarmNote(retryAt, count, limits, note.group(6), Boolean.parseBoolean(note.group(7)), key));
    }

    String text() {
        String ofKey = key.map(size -> ",slot=" + size.slot() + ",database=" + size.database() + ",bytes="
                        + size.bytes() + ",key=\"" + size.name() + "\"")
                .orElse("");
        return "at=" + retryAt.toEpochMilli() + ",count=" + count + ",cpu=" + limits.cpuMillis() + ",memory="
                + limits.memoryBytes() + ",timeout=" + timeout(limits) + ": " + sentence + " {lost=" + lost + ofKey
                + "}";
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
