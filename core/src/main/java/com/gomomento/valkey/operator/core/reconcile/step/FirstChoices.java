package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.DefaultConfig;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.ObjectPort;
import com.gomomento.valkey.operator.core.port.PasswordPort;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes what a spec leaves to the operator: the name of the default ValkeyConfig, and a generated password. The spec can't be resolved
 * without them, so a plan would call the cluster Invalid. If a write fails, the step goes on, and repairs use the last valid spec.
 */
public final class FirstChoices {

    private final KubernetesPort kubernetes;
    private final Journal journal;
    private final Instant now;
    private Present cluster;
    private Ledger ledger;

    private FirstChoices(KubernetesPort kubernetes, Present cluster, Ledger ledger, Journal journal, Instant now) {
        this.kubernetes = kubernetes;
        this.cluster = cluster;
        this.ledger = ledger;
        this.journal = journal;
        this.now = now;
    }

    /** The cluster as it is after the writes, and the ledger with their refusals. */
    public record Result(Present cluster, Ledger ledger) {}

    public static Result run(KubernetesPort kubernetes, Present cluster, Ledger ledger, Journal journal, Instant now) {
        FirstChoices choices = new FirstChoices(kubernetes, cluster, ledger, journal, now);
        if (ChangeGate.isOpen(cluster.declaration()) && !cluster.view().isCollected(cluster.declaration())) {
            kubernetes.objects().ifPresent(choices::noteConfig);
            kubernetes.passwords().ifPresent(choices::createPassword);
        }
        return new Result(choices.cluster, choices.ledger);
    }

    /** Returns the key under which the ledger has a refusal to create the generated password. */
    public static String creation(ClusterKey cluster) {
        return "create Secret " + Password.generatedSecret(cluster);
    }

    private void noteConfig(ObjectPort port) {
        ClusterDeclaration owner = cluster.declaration();
        DefaultConfig.toNote(owner, cluster.catalog(), SpecInForce.stored(cluster.published()))
                .ifPresent(name -> {
                    ObjectAction mark = new ObjectAction.Mark(
                            new ObjectRef(ObjectRef.Kind.CLUSTER, owner.key().name(), owner.uid(), ""),
                            "the name of its ValkeyConfig",
                            Marks.Change.setting(Metadata.of(Map.of(), Map.of(DefaultConfig.CHOICE, name))));
                    if (write(mark.key(), () -> port.run(owner, List.of(mark)).getFirst())) {
                        journal.record(ActionJournal.of(
                                Journal.Level.INFO,
                                owner.key(),
                                ActionJournal.CONTROLLER,
                                "keeping ValkeyConfig",
                                "config",
                                name));
                    }
                });
    }

    private void createPassword(PasswordPort port) {
        ClusterDeclaration owner = cluster.declaration();
        String name = Password.generatedSecret(owner.key());
        if (!generates(owner)
                || cluster.catalog().secrets().containsKey(name)
                || cluster.catalog().tenant().unreadSecret(name).isPresent()) {
            return;
        }
        // If somebody has deleted the Secret, applications still use its password. A new one would lock them out.
        boolean wasGenerated = SpecInForce.stored(cluster.published())
                .filter(spec -> !generates(spec.declaration()))
                .isEmpty();
        Optional<SecretText> known =
                wasGenerated ? cluster.view().details().binding().flatMap(Binding::password) : Optional.empty();
        if (write(creation(owner.key()), () -> port.createPassword(owner, known))) {
            journal.record(ActionJournal.of(
                    Journal.Level.INFO,
                    owner.key(),
                    ActionJournal.ACL,
                    "creating Secret with generated password",
                    "restored",
                    known.isPresent()));
        }
    }

    private static boolean generates(ClusterDeclaration cluster) {
        return cluster.details()
                .password()
                .filter(password -> password.secretRef().isEmpty())
                .isPresent();
    }

    /** Sends a request unless it was refused a moment ago, and reads the cluster again. Returns true if this request has made the change. */
    private boolean write(String key, Supplier<ActionResult> request) {
        Ledger.Refusal refusal = ledger.refusals().get(key);
        if (refusal != null && refusal.holdsAt(now)) {
            return false;
        }
        ClusterDeclaration owner = cluster.declaration();
        ActionResult result = request.get();
        ActionJournal.failure(owner.key(), key, result).ifPresent(journal::record);
        ledger = ledger.withResults(
                Refusals.next(ledger.refusals(), Map.of(key, result), now), ledger.pending(), ledger.directives());
        if (ActionJournal.error(result).isEmpty()
                && kubernetes.refreshInputs(owner)
                && kubernetes.observe(owner.key()) instanceof Present fresh
                && fresh.declaration().uid().equals(owner.uid())) {
            cluster = fresh;
        }
        return result instanceof ActionResult.Applied;
    }
}
