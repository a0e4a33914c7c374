package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.access.BusPolicy;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.DeclaredUsers;
import com.gomomento.valkey.operator.core.declare.DefaultConfig;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.declare.UserSecrets;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.observe.ViewDetails;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.PasswordPort;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Writes what a spec leaves to the operator: the name of the default ValkeyConfig, whether it has a password, a NetworkPolicy and stable addresses,
 * and a generated password. The spec can't be resolved
 * without some of them, so a plan would call the cluster Invalid. If a write fails, the step goes on, and repairs use the last valid spec.
 */
public final class FirstChoices {

    /** The key under which the ledger has a refusal to note that a cluster has a password. */
    public static final String IMPLICATION = "note the generated password in an annotation of the ValkeyCluster";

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
            if (kubernetes.objects().isPresent()) {
                choices.noteConfig();
                choices.noteNewCluster();
                choices.noteAddresses();
            }
            if (WithoutUsers.canBeClosed(kubernetes)) {
                choices.notePassword();
            }
            kubernetes.passwords().ifPresent(choices::createPassword);
            kubernetes.passwords().ifPresent(choices::addUserPasswords);
        }
        return new Result(choices.cluster, choices.ledger);
    }

    /** Returns the key under which the ledger has a refusal to create the generated password. */
    public static String creation(ClusterKey cluster) {
        return "create Secret " + Password.generatedSecret(cluster);
    }

    private void noteConfig() {
        ClusterDeclaration owner = cluster.declaration();
        DefaultConfig.toNote(owner, cluster.catalog(), SpecInForce.stored(cluster.published()))
                .filter(name -> annotate(mark("the name of its ValkeyConfig", DefaultConfig.CHOICE, Optional.of(name))))
                .ifPresent(name -> journal.record(ActionJournal.of(
                        Journal.Level.INFO,
                        owner.key(),
                        ActionJournal.CONTROLLER,
                        "keeping ValkeyConfig",
                        "config",
                        name)));
    }

    private void noteNewCluster() {
        ClusterDeclaration owner = cluster.declaration();
        if (kubernetes.busPolicies().isPresent()
                && BusPolicy.suits(owner)
                && !owner.requests().containsKey(BusPolicy.MANAGED)
                && owner.formedAt().isEmpty()) {
            annotate(mark("that it gets a NetworkPolicy", BusPolicy.MANAGED, Optional.of("managed")));
        }
    }

    private void noteAddresses() {
        ClusterDeclaration owner = cluster.declaration();
        boolean noted = owner.requests().containsKey(Addresses.NOTE);
        ObjectAction note = mark("that it has stable addresses", Addresses.NOTE, Optional.of("true"));
        // Pods start although this write has failed. They must not make a new cluster look like one that has always
        // run.
        boolean chosen = noted || ledger.refusals().containsKey(note.key());
        boolean stable = !owner.reach().isStandalone()
                && cluster.view().details().clientObjects().isPresent()
                && owner.addresses().map(Addresses.STABLE::equals).orElseGet(() -> chosen || mayBeginStable());
        if (stable && !noted) {
            annotate(note);
        } else if (!stable && chosen) {
            ledger = Refusals.noteIn(ledger, Map.of(note.key(), new ActionResult.AlreadyDone()), now);
            if (noted) {
                annotate(mark("that it has no stable addresses", Addresses.NOTE, Optional.empty()));
            }
        }
    }

    /** Clients of an earlier cluster with this data may reach pods but no Service. So only a note lets its successor have stable addresses. */
    private boolean mayBeginStable() {
        ClusterDeclaration owner = cluster.declaration();
        List<Volume> used = cluster.view().volumes().volumes().values().stream()
                .filter(volume -> owner.storage().isPresent()
                        && !volume.terminating()
                        && VolumeNotes.has(volume, VolumeNotes.POSITION))
                .toList();
        if (!cluster.view().clientObjects().addresses().isEmpty()) {
            return true;
        }
        return owner.formedAt().isEmpty()
                && ObjectView.noteOn(owner).filter(ClusterNote::served).isEmpty()
                && cluster.view().pods().values().stream()
                        .noneMatch(pod -> pod.ip().isPresent())
                && (used.isEmpty() || used.stream().anyMatch(volume -> VolumeNotes.has(volume, Addresses.NOTE)));
    }

    /** A password stays when its field is dropped or a user is added, because applications still log in with it. */
    private void notePassword() {
        ClusterDeclaration owner = cluster.declaration();
        boolean noted = owner.requests().containsKey(Password.IMPLIED);
        if (owner.password().isPresent()) {
            if (noted
                    && WithoutUsers.lastValid(cluster)
                            .flatMap(ClusterDeclaration::password)
                            .isPresent()) {
                imply(Optional.empty());
            }
        } else if (Password.isRuledOut(owner, cluster.catalog())) {
            // The Secret for applications goes once that spec is in force.
            if (noted && cluster.view().details().bindingsOf(AclUser.DEFAULT).isEmpty()) {
                imply(Optional.empty());
            }
        } else if (!noted && needsPassword() && keepOwnPassword()) {
            imply(Optional.of("generated"));
        }
    }

    private boolean needsPassword() {
        ClusterDeclaration owner = cluster.declaration();
        return DeclaredUsers.areKnown(owner, cluster.catalog())
                && (DeclaredUsers.listed(owner, cluster.catalog()).isEmpty()
                        ? WithoutUsers.of(cluster, ledger.access().file()) == WithoutUsers.PASSWORD
                        : WithoutUsers.hasHadPassword(cluster));
    }

    /** Copies the password of a dropped {@code secretRef}, whose Secret may go, too. Returns false while that has not worked. */
    private boolean keepOwnPassword() {
        ClusterDeclaration owner = cluster.declaration();
        Optional<SecretText> own = WithoutUsers.lastValid(cluster)
                .flatMap(ClusterDeclaration::password)
                .flatMap(Password::secretRef)
                .flatMap(_ -> cluster.view().details().binding(owner))
                .flatMap(Binding::password);
        return own.isEmpty()
                || write(IMPLICATION, () -> kubernetes.passwords().orElseThrow().keepPassword(owner, own.get()))
                        .filter(result -> ActionJournal.error(result).isEmpty())
                        .isPresent();
    }

    private void imply(Optional<String> value) {
        ObjectAction mark = mark("whether it has a generated password", Password.IMPLIED, value);
        write(IMPLICATION, () -> run(mark));
    }

    private ObjectAction mark(String what, String annotation, Optional<String> value) {
        ClusterDeclaration owner = cluster.declaration();
        return new ObjectAction.Mark(
                new ObjectRef(ObjectRef.Kind.CLUSTER, owner.key().name(), owner.uid(), ""),
                what,
                new Marks.Change(new TreeMap<>(), new TreeMap<>(Map.of(annotation, value))));
    }

    private boolean annotate(ObjectAction mark) {
        return isApplied(write(mark.key(), () -> run(mark)));
    }

    private ActionResult run(ObjectAction action) {
        return kubernetes
                .objects()
                .orElseThrow()
                .run(cluster.declaration(), List.of(action))
                .getFirst();
    }

    private static boolean isApplied(Optional<ActionResult> result) {
        return result.filter(ActionResult.Applied.class::isInstance).isPresent();
    }

    private void createPassword(PasswordPort port) {
        ClusterDeclaration owner = cluster.declaration();
        String name = Password.generatedSecret(owner.key());
        if (!(generates(Password.of(owner, cluster.catalog()))
                        || !UserSecrets.withGeneratedPassword(owner).isEmpty())
                || cluster.catalog().secrets().containsKey(name)
                || cluster.catalog().tenant().unreadSecret(name).isPresent()) {
            return;
        }
        // If somebody has deleted the Secret, applications still use its password. A new one would lock them out.
        boolean wasGenerated = WithoutUsers.lastValid(cluster)
                .flatMap(ClusterDeclaration::password)
                .flatMap(Password::secretRef)
                .isEmpty();
        Optional<SecretText> known =
                wasGenerated ? cluster.view().details().binding(owner).flatMap(Binding::password) : Optional.empty();
        if (isApplied(write(creation(owner.key()), () -> port.createPassword(owner, known)))) {
            journal.record(ActionJournal.of(
                    Journal.Level.INFO,
                    owner.key(),
                    ActionJournal.ACL,
                    "creating Secret with generated password",
                    "restored",
                    known.isPresent()));
        }
    }

    /** A password that somebody has deleted is restored from the user's own Secret, because applications still use it. */
    private void addUserPasswords(PasswordPort port) {
        ClusterDeclaration owner = cluster.declaration();
        Catalog.Secret generated = cluster.catalog().secrets().get(Password.generatedSecret(owner.key()));
        ViewDetails objects = cluster.view().details();
        SortedMap<String, Optional<SecretText>> missing = new TreeMap<>();
        for (UserDeclaration user : UserSecrets.withGeneratedPassword(owner)) {
            String key = UserSecrets.generated(owner.key(), user.username()).key();
            if (generated != null && !generated.data().containsKey(key)) {
                missing.put(
                        key,
                        objects.bindingsOf(user.username()).stream()
                                .flatMap(name ->
                                        Optional.ofNullable(objects.bindings().get(name))
                                                .flatMap(Binding::password)
                                                .stream())
                                .findFirst());
            }
        }
        if (!missing.isEmpty()
                && isApplied(write(creation(owner.key()), () -> port.changePasswords(owner, missing, Set.of())))) {
            journal.record(ActionJournal.of(
                    Journal.Level.INFO,
                    owner.key(),
                    ActionJournal.ACL,
                    "adding generated passwords of users",
                    "keys",
                    String.join(",", missing.keySet())));
        }
    }

    private static boolean generates(Optional<Password> password) {
        return password.isPresent() && password.get().secretRef().isEmpty();
    }

    /** Sends a request, and reads the cluster again. Returns empty if the request was refused a moment ago, and is not sent. */
    private Optional<ActionResult> write(String key, Supplier<ActionResult> request) {
        if (ledger.holdsBack(key, now)) {
            return Optional.empty();
        }
        ClusterDeclaration owner = cluster.declaration();
        ActionResult result = request.get();
        ActionJournal.failure(owner.key(), key, result).ifPresent(journal::record);
        ledger = Refusals.noteIn(ledger, Map.of(key, result), now);
        if (ActionJournal.error(result).isEmpty()
                && kubernetes.refreshInputs(owner)
                && kubernetes.observe(owner.key()) instanceof Present fresh
                && fresh.declaration().uid().equals(owner.uid())) {
            cluster = fresh;
        }
        return Optional.of(result);
    }
}
