package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.observe.ReplicationHistory.Divergence;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a server's log says about the partial syncs that it has refused.
 *
 * @param refusals how many the log shows
 * @param divergences those of servers that had gone on in the stream which this server had left
 */
public record RefusalLog(int refusals, List<Divergence> divergences) {

    static final RefusalLog NONE = new RefusalLog(0, List.of());

    /** A server logs one of these lines for each refusal. */
    private static final Pattern REFUSAL = Pattern.compile("Unable to partial resync with"
            + "|Partial resynchronization not accepted"
            + "(?:: Requested offset for second ID was (\\d{1,18}), but I can reply up to ([1-9]\\d{0,17}))?");

    /** Reads a log, and keeps only numbers of it. */
    public static RefusalLog parse(String text) {
        int refusals = 0;
        List<Divergence> divergences = new ArrayList<>();
        for (Matcher line = REFUSAL.matcher(text); line.find(); refusals++) {
            if (line.group(1) != null) {
                // Both numbers name the next byte, which is one more than an offset.
                long limit = Long.parseLong(line.group(2));
                divergences.add(new Divergence(limit - 1, OptionalLong.of(Long.parseLong(line.group(1)) - limit)));
            }
        }
        return new RefusalLog(refusals, List.copyOf(divergences));
    }
}
