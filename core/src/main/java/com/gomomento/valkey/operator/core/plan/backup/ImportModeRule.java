package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gap: a server of a standby lacks {@code import-mode}, or a mover that was killed has left it on.
 *
 * <p>Action: set it. With it, no key expires whose TTL the source may have prolonged, so the next mover of a standby can go on after a
 * failover. On a server that clients use, it would keep all keys from expiring and from being evicted.
 *
 * <p>Evidence: what the server reports, and the restore in the status.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: L1.
 */
public final class ImportModeRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        if (situation.cluster().published().flatMap(status -> status.fill()).isEmpty()
                || situation.spec().server().directives().containsKey(ServerConfig.IMPORT_MODE)) {
            return;
        }
        boolean standby = Filling.isStandby(situation) && !Filling.isToCutOver(situation);
        for (LiveMember member : situation.live()) {
            // On other closed servers, the mover decides.
            if (standby || !Filling.closes(member, situation)) {
                String wanted = standby ? "yes" : "no";
                if (!member.report()
                        .directives()
                        .getOrDefault(ServerConfig.IMPORT_MODE, wanted)
                        .equals(wanted)) {
                    draft.act(new ValkeyAction.SetDirectives(
                            member.name(), member.id(), new TreeMap<>(Map.of(ServerConfig.IMPORT_MODE, wanted))));
                }
            }
        }
    }
}
