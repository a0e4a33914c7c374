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
 * @param harm what happened
 */
record HarmNote(Instant retryAt, int count, MoveLimits limits, MoveHarm harm) {

    /** The values in braces come last, so that earlier releases take them for a part of the sentence. */
    private static final Pattern FORM = Pattern.compile("at=(\\d{1,15}),count=([1-9]\\d{0,8}),"
            + "cpu=([1-9]\\d{0,17}),memory=(\\d{1,18}),timeout=(\\d{1,18}):\\s(.+?)(?:\\s\\{lost=(true|false)"
            + "(?:,slot=(\\d{1,5}),database=(\\d{1,9}),bytes=(\\d{1,18}),key=\"([^\"]*)\")?})?");

    private static final Pattern EARLIER_KEY = Pattern.compile(
            "key\\s\"([^\"]*)\"\\s\\((\\d{1,9})\\s([KM])iB,\\sslot\\s(\\d{1,5}),\\sdatabase\\s(\\d{1,9})\\)\\sblocked\\s");
    private static final Pattern EARLIER_LOSS = Pattern.compile("\\d+\\sof\\s\\d+\\skeys\\sthat\\sleft\\s");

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
            return Optional.of(new HarmNote(retryAt, count, limits, ofEarlierRelease(note.group(6))));
        }
        Optional<KeySize> key = Optional.ofNullable(note.group(11))
                .map(name -> new KeySize(
                        Integer.parseInt(note.group(8)),
                        Integer.parseInt(note.group(9)),
                        name,
                        Long.parseLong(note.group(10)),
                        0));
        MoveHarm harm = new MoveHarm(note.group(6), Boolean.parseBoolean(note.group(7)), key);
        return Optional.of(new HarmNote(retryAt, count, limits, harm));
    }

    /** Earlier releases stored nothing but the sentence. Today's wording need not match these patterns. */
    private static MoveHarm ofEarlierRelease(String sentence) {
        Matcher key = EARLIER_KEY.matcher(sentence);
        if (!key.lookingAt()) {
            return new MoveHarm(sentence, EARLIER_LOSS.matcher(sentence).lookingAt(), Optional.empty());
        }
        long bytes = Long.parseLong(key.group(2)) << (key.group(3).equals("M") ? 20 : 10);
        KeySize size =
                new KeySize(Integer.parseInt(key.group(4)), Integer.parseInt(key.group(5)), key.group(1), bytes, 0);
        return new MoveHarm(sentence, false, Optional.of(size));
    }

    String text() {
        String ofKey = harm.key()
                .map(size -> ",slot=" + size.slot() + ",database=" + size.database() + ",bytes=" + size.bytes()
                        + ",key=\"" + size.name() + "\"")
                .orElse("");
        return "at=" + retryAt.toEpochMilli() + ",count=" + count + ",cpu=" + limits.cpuMillis() + ",memory="
                + limits.memoryBytes() + ",timeout=" + timeout(limits) + ": " + harm.sentence() + " {lost="
                + harm.lost() + ofKey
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
