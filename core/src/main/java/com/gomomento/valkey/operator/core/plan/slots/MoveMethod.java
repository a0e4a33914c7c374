package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots.Method;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.stream.Stream;

/** Chooses between atomic migration and a move key by key. */
final class MoveMethod {

    /** In 9.0.0, a source runs its part of a migration as the user {@code default}, who may have no rights (valkey#2783). */
    private static final ServerVersion ATOMIC_SINCE = new ServerVersion(9, 0, 1);

    private MoveMethod() {}

    static Method between(LiveMember source, LiveMember target, Situation situation) {
        boolean atomic = allowsAtomic(Directives.of(situation.spec().server().directives()))
                && allowsAtomic(source, situation)
                && allowsAtomic(target, situation)
                && !wasRefused(source, target, situation);
        return atomic ? Method.ATOMIC : Method.KEY_BY_KEY;
    }

    private static boolean allowsAtomic(LiveMember end, Situation situation) {
        return ServerVersion.parse(end.report().version()).compareTo(ATOMIC_SINCE) >= 0
                && situation
                        .inputs()
                        .directives()
                        .written(end)
                        .map(MoveMethod::allowsAtomic)
                        .orElse(true);
    }

    /**
     * With several databases, the target of an atomic migration applies writes for database 0 to the last database of the snapshot. Without the
     * preamble, a rewrite of its append-only file leaves out the keys that have arrived.
     */
    private static boolean allowsAtomic(Directives directives) {
        return ModuleLine.in(directives.values()).isEmpty()
                && !directives.mayUseIoThreads()
                && directives.values().getOrDefault("cluster-databases", "1").equals("1")
                && !"no".equals(directives.values().get("aof-use-rdb-preamble"));
    }

    /** A server with a module that has not opted in refuses atomic migration, but says so only when asked. */
    private static boolean wasRefused(LiveMember source, LiveMember target, Situation situation) {
        return Stream.concat(
                        situation.ledger().refusals().values().stream().map(Ledger.Refusal::reason),
                        FailedMoves.lastFailure(source, target).stream())
                .anyMatch(words -> words.contains("support atomic slot migration"));
    }
}
