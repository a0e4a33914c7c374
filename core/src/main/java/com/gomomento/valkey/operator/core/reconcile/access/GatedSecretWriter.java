package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import com.gomomento.valkey.operator.core.reconcile.step.Refusals;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Writes the cluster's own Secrets, and pauses after a refusal. */
final class GatedSecretWriter {
    private final Context context;
    private final Function<SecretWrite, ActionResult> apiServer;
    private final ChangeGate gate;
    private final AccessFindings findings;
    private final Ledger ledger;
    private final SortedMap<String, ActionResult> results = new TreeMap<>();

    GatedSecretWriter(
            Context context,
            Function<SecretWrite, ActionResult> apiServer,
            ChangeGate gate,
            AccessFindings findings,
            Ledger ledger) {
        this.context = context;
        this.apiServer = apiServer;
        this.gate = gate;
        this.findings = findings;
        this.ledger = ledger;
    }

    /** Writes a Secret, unless that was refused a moment ago. Returns true if it is written. */
    boolean write(SecretWrite write) {
        String key = write instanceof SecretWrite.MountCertificates
                ? "apply Secret with TLS files"
                : "rotate credentials Secret";
        return write(key, ActionJournal.entry(context.key(), write), () -> apiServer.apply(write));
    }

    boolean isRefused(String key) {
        return ledger.refusals().containsKey(key);
    }

    /** Tells users why the last request with this key has failed, if it has. */
    void tellRefusal(String key) {
        refusal(key).ifPresent(reason -> findings.because(AccessMessages.refused(key, reason)));
    }

    Optional<String> refusal(String key) {
        return Optional.ofNullable(ledger.refusals().get(key)).map(Ledger.Refusal::reason);
    }

    /** Like {@link #write(SecretWrite)}, for any request. {@code key} names it in messages, and {@code line} is logged if it is applied. */
    boolean write(String key, Journal.Entry line, Supplier<ActionResult> request) {
        tellRefusal(key);
        return attempt(key, line, request);
    }

    /** Like {@link #write(String, Journal.Entry, Supplier)}, but a refusal does not go into the status. */
    boolean attempt(String key, Journal.Entry line, Supplier<ActionResult> request) {
        if (ledger.holdsBack(key, context.now()) || !gate.isOpenOnFreshInputs()) {
            return false;
        }
        ActionResult result = request.get();
        results.put(key, result);
        if (result instanceof ActionResult.Applied) {
            context.journal().record(line);
        }
        return result instanceof ActionResult.Applied || result instanceof ActionResult.AlreadyDone;
    }

    /** Returns the ledger with the refusals of this step. */
    Ledger noteIn(Ledger next) {
        return results.isEmpty() ? next : Refusals.noteIn(next, results, context.now());
    }
}
