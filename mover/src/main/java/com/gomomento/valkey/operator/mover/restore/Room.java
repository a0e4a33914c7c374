package com.gomomento.valkey.operator.mover.restore;

import static com.gomomento.valkey.operator.valkey.protocol.RespWriter.words;

import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.mover.sink.Primary;
import com.gomomento.valkey.operator.mover.sink.Target;
import java.util.List;
import java.util.OptionalLong;

/**
 * The memory that a primary has for these files.
 *
 * <p>The data of a full server does not quite get back into it, because the mover's connection, growing tables and the replication backlog take
 * memory, too. So if a manifest shows that the data has fitted a server of this size, the mover raises {@code maxmemory} while it copies. The
 * server is as full afterwards as it was. A cache evicts some keys instead.
 */
record Room(Primary primary, List<RestoreFile> files) {

    private static final int EVICTABLE_PERCENT = 1;

    /** For data that is known to have fitted this much memory. Another mode or release, or a table that has grown, takes more. */
    private static final int EVICTABLE_PERCENT_IF_IT_FITTED = 10;

    /** A full server is a little over {@code maxmemory}, because it checks that only before a command. */
    private static final double FITTED_SLACK = 1.02;

    private static final long LEAST_LOAN = 8 << 20;

    /** True if data of this size can be that of a full server like this one. */
    boolean fits(long bytes) {
        return bytes <= primary.memoryBytes() * FITTED_SLACK;
    }

    /** Returns what the primary's share of the data took in its servers; empty for plain files. */
    private OptionalLong tookBytes() {
        double took = 0;
        for (RestoreFile file : files) {
            if (file.memoryBytes().isEmpty()) {
                return OptionalLong.empty();
            }
            took += (double) file.memoryBytes().get()
                    * file.slots().and(primary.slots()).size()
                    / file.slots().size();
        }
        return OptionalLong.of((long) took);
    }

    private boolean hasFitted() {
        return tookBytes().stream().anyMatch(this::fits);
    }

    /** Returns the percentage of its keys that a server with an eviction policy may evict. */
    int evictablePercent() {
        return hasFitted() ? EVICTABLE_PERCENT_IF_IT_FITTED : EVICTABLE_PERCENT;
    }

    /** Returns by how much the mover raises {@code maxmemory}. The container must survive that. */
    long loanBytes() {
        if (!primary.hasMaxmemory() || primary.mayEvict(false) || !hasFitted()) {
            return 0;
        }
        return tookBytes().orElseThrow() + wantedLoan(primary) < primary.roomBytes() / 4 * 3 ? 0 : largestLoan(primary);
    }

    /** Raises {@code maxmemory} over its value at the login, if it has one. The user of an earlier operator's refill lacks the right, so an error passes. */
    static void lend(Target target, Primary primary, long bytes) {
        if (primary.hasMaxmemory()) {
            target.ask(primary, words("CONFIG", "SET", "maxmemory", primary.memoryBytes() + bytes));
        }
    }

    private static long wantedLoan(Primary primary) {
        return primary.memoryBytes() / 10 + LEAST_LOAN + primary.backlogBytes();
    }

    /** A replay always takes this, because its writes may fill a server that evicts nothing meanwhile. */
    static long largestLoan(Primary primary) {
        long wanted = wantedLoan(primary);
        long limit = primary.shard().primary().memoryLimitBytes();
        return limit == 0
                ? wanted
                : Math.clamp(MemoryBudget.largestMaxmemory(limit) - primary.memoryBytes(), 0, wanted);
    }
}
