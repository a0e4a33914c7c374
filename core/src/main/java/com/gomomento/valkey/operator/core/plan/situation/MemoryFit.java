package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether the data of primaries fits into servers that the spec makes smaller. A replica copies more than its own {@code
 * maxmemory} without complaint. Only after it has taken over does it refuse writes, or evict keys that nobody wanted to lose.
 */
public final class MemoryFit {

    private static final int MEBIBYTE = 1 << 20;

    private MemoryFit() {}

    /**
     * Returns a sentence about the first primary whose data would not fit. Empty if all data fits, or if servers may evict any
     * key.
     */
    public static Optional<String> lack(Situation situation) {
        ClusterSpec spec = situation.spec().resolved();
        return outgrowing(situation)
                .filter(member -> !willEvict(member, spec))
                .findFirst()
                .map(member -> sentence(member, ServerConfig.maxmemory(spec)));
    }

    private static String sentence(LiveMember primary, long room) {
        long used = primary.report().memory().usedBytes();
        return primary.name() + " holds " + mebibytes(used) + ", and new pods would have room for " + mebibytes(room)
                + "; no pod is replaced until the data fits: raise resources.memory or maxmemory, or add shards";
    }

    /** Returns the primaries that have more data than a server of the spec may hold. Replicas stand in for a primary that is silent. */
    private static Stream<LiveMember> outgrowing(Situation situation) {
        long room = ServerConfig.maxmemory(situation.spec().resolved());
        return situation.live().stream()
                .filter(member -> (member.ownsSlots()
                                || (member.holdsCopy()
                                        && situation.shardOf(member).owner().isEmpty()))
                        && outgrows(member.report().memory(), room)
                        && !getsMore(member, situation));
    }

    /**
     * True if the data does not fit into a server that is smaller than the present one. A full server loses nothing by moving to
     * one of its own size.
     */
    private static boolean outgrows(MemoryUse memory, long room) {
        boolean smaller = memory.maxBytes() == 0 || room < memory.maxBytes();
        return smaller && memory.usedBytes() > room;
    }

    /**
     * True if a member holds more only because somebody has raised its limit, and the spec asks for no less than before. New pods may
     * get as much. {@link ShardMemory} judges each of them when it is there.
     */
    private static boolean getsMore(Member member, Situation situation) {
        return ShardMemory.limits(member, situation)
                .filter(limits -> limits.raised()
                        && ServerConfig.maxmemory(situation.spec().resolved()) >= limits.maxmemoryAsMade())
                .isPresent();
    }

    /** True if the server will evict keys to fit. The operator lowers an existing {@code maxmemory}, but adds one only if the user sets it. */
    private static boolean willEvict(LiveMember member, ClusterSpec spec) {
        return evicts(spec)
                && (spec.server().directives().containsKey("maxmemory")
                        || (member.report().memory().maxBytes() > 0
                                && FullSyncMemory.limit(member).isPresent()));
    }

    /** Returns an amount of bytes for a message, such as {@code 128 MiB}. */
    public static String mebibytes(long bytes) {
        return Math.round((double) bytes / MEBIBYTE) + " MiB";
    }

    /** True if a full server evicts keys, but only keys that expire. */
    public static boolean evictsWhatExpires(ClusterSpec spec) {
        return policy(spec).startsWith("volatile-");
    }

    /** True if a full server evicts any key. */
    public static boolean evicts(ClusterSpec spec) {
        return policy(spec).startsWith("allkeys-");
    }

    /** True if a container of this size holds the member's process as it is now. A server keeps memory that its data has left. */
    public static boolean fitsInto(LiveMember member, long containerBytes) {
        return MemoryBudget.held(member.report().memory().residentBytes()) <= containerBytes / 100 * 97;
    }

    /**
     * Returns a primary that has yet to evict keys before its data fits into servers of the spec. A replica copies all that
     * its primary has, and the kernel would end it.
     */
    public static Optional<WaitsUntil> evicting(Situation situation) {
        return outgrowing(situation)
                .findFirst()
                .map(member -> new WaitsUntil(member.name() + " has evicted enough keys to fit into the new pods"));
    }

    private static String policy(ClusterSpec spec) {
        return spec.server().directives().getOrDefault("maxmemory-policy", "");
    }
}
