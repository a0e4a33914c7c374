package com.gomomento.valkey.operator.core.plan.config;

import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.plan.RequiredReplica;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Gap: a client has changed a directive on a primary with {@code CONFIG SET}, as Spring Session does at its start. The next failover or
 * rolling update forgets that.
 *
 * <p>Action: advise the user to put it into the ValkeyConfig. The operator does not copy it to the replicas, because
 * the loss of the shard would still forget it.
 *
 * <p>Evidence: the server's value is not the default, and neither the spec nor the pod has that directive.
 *
 * <p>Guard: none is needed.
 *
 * <p>Invariants: L2.
 */
public final class UninheritedDirectivesRule implements Rule.Repair {

    private static final int MOST_NAMED = 5;

    @Override
    public void apply(Situation situation, Draft draft) {
        Map<String, String> changed = new TreeMap<>();
        for (LiveMember member : situation.live()) {
            // A server that starts from a volume has some directives of the operator's until it has joined.
            if (member.ownsSlots() && member.record().status().lifecycle() == Lifecycle.ACTIVE) {
                changedOn(member, situation).forEach(changed::putIfAbsent);
            }
        }
        if (!changed.isEmpty()) {
            String named = changed.entrySet().stream()
                    .limit(MOST_NAMED)
                    .map(directive -> directive.getKey() + ": \"" + directive.getValue() + "\"")
                    .collect(Collectors.joining(", "));
            draft.advise(
                    "a client has used CONFIG SET on a primary, and the next failover or rolling update forgets that; to keep it, add "
                            + named
                            + (changed.size() > MOST_NAMED ? " and " + (changed.size() - MOST_NAMED) + " more" : "")
                            + " to spec.valkey of the cluster's ValkeyConfig");
        }
    }

    private static Map<String, String> changedOn(LiveMember primary, Situation situation) {
        Map<String, String> changed = new TreeMap<>(primary.report().directives());
        changed.entrySet()
                .removeIf(directive -> ServerConfig.defaults()
                        .getOrDefault(directive.getKey(), directive.getValue())
                        .equals(directive.getValue()));
        changed.remove(ClientLimits.IDLE, ClientLimits.IDLE_WHILE_FULL);
        if (primary.hasVolume() && RequiredReplica.isOn(primary.report())) {
            changed.remove(RequiredReplica.DIRECTIVE);
        }
        if (!changed.isEmpty() && primary.pod().isPresent()) {
            Set<String> users = situation.usersDirectives(primary.pod().get());
            users.stream().map(Directive::nameOf).forEach(changed::remove);
        }
        return changed;
    }
}
