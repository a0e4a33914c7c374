package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport.Load;
import com.gomomento.valkey.operator.core.plan.Ledger.Writes;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/** How many keys change in a second, from what servers count between two observations. */
public final class WriteRates {

    /** A shorter time says little, because clients send in bursts. */
    private static final Duration LEAST = Duration.ofSeconds(1);

    /** After this time without an observation, the last rate counts for nothing. */
    private static final Duration FADES_IN = Duration.ofSeconds(10);

    private WriteRates() {}

    /** Returns how many keys of a live member change in a second. Before that is known, every command counts as a change. */
    static long perSecond(LiveMember member, Situation situation) {
        return writes(member, situation).perSecond();
    }

    /** Returns what to remember for the next step. */
    public static SortedMap<NodeName, Writes> next(Situation situation) {
        SortedMap<NodeName, Writes> next = new TreeMap<>();
        situation.live().stream()
                .filter(Member::ownsSlots)
                .forEach(member -> next.put(member.name(), writes(member, situation)));
        return next;
    }

    private static Writes writes(LiveMember member, Situation situation) {
        Load load = member.report().load();
        Writes before = situation.ledger().writes().get(member.name());
        return before == null
                ? new Writes(load.changes(), situation.now(), load.commandsPerSecond())
                : next(before, load, situation.now());
    }

    private static Writes next(Writes before, Load load, Instant now) {
        Duration passed = Duration.between(before.countedAt(), now);
        if (passed.compareTo(LEAST) < 0 && !passed.isNegative()) {
            return before;
        }
        long changed = load.changes() - before.changes();
        // A server begins to count anew after it has saved its data.
        boolean anew = changed < 0 || passed.isNegative();
        long perSecond = anew
                ? load.commandsPerSecond()
                : Math.max(changed * 1000 / passed.toMillis(), remainder(before, load, passed));
        return new Writes(load.changes(), now, perSecond);
    }

    /**
     * Returns what is left of the last rate. A count has the time at which its step began, but a slow step reads it later, and the next count
     * then seems to have grown too little. So the rate falls at once only as far as the server's own rate of commands does.
     */
    private static long remainder(Writes before, Load load, Duration passed) {
        long leftMillis = Math.max(0, FADES_IN.minus(passed).toMillis());
        return Math.min(before.perSecond() * leftMillis / FADES_IN.toMillis(), load.commandsPerSecond());
    }
}
