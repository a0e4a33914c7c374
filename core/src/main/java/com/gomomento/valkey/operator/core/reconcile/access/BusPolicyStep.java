package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.BusPolicy;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.BusPolicyPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps strangers off the cluster bus, which asks for no password. A cluster works without that, so no trouble here keeps it from being Active. */
record BusPolicyStep(BusPolicyPort port, AccessFacts facts, GatedSecretWriter writes, AccessFindings findings) {

    /**
     * Makes the write that is due.
     *
     * @param inForce the declaration whose {@code spec.networkPolicy} counts
     */
    void run(ClusterDeclaration inForce, AccessReport.Users users) {
        ClusterDeclaration owner = facts.declaration();
        if (!BusPolicy.suits(owner) || users.file().isEmpty()) {
            return;
        }
        boolean asked =
                BusPolicy.isAsked(inForce) && !Account.isOpen(users.file().get().users());
        port.observe(owner, facts.view().pods().values()).ifPresent(policy -> {
            Optional<String> trouble = policy.obstacle();
            if (asked && policy.obstacle().isEmpty()) {
                if (policy.own() != BusPolicy.State.INTACT) {
                    trouble = attempt(
                            "write the NetworkPolicy",
                            "writing NetworkPolicy for the cluster bus",
                            () -> port.write(owner));
                }
            } else if (policy.own() != BusPolicy.State.MISSING) {
                attempt(
                                "delete its NetworkPolicy",
                                "deleting NetworkPolicy for the cluster bus",
                                () -> port.delete(owner))
                        .ifPresent(findings::advise);
            }
            if (asked) {
                trouble.map(AccessMessages::openBus).ifPresent(findings::advise);
            }
        });
    }

    /** Returns a clause if the last try was refused. */
    private Optional<String> attempt(String key, String logged, Supplier<ActionResult> request) {
        writes.attempt(
                key,
                ActionJournal.of(Journal.Level.INFO, facts.declaration().key(), "operator.controller", logged),
                request);
        return writes.refusal(key).map(reason -> "the operator could not " + key + ": " + reason);
    }
}
