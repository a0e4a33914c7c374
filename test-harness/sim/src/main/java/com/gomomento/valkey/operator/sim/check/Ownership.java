package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * S14: an operator writes only the status of ValkeyClusters and objects that a ValkeyCluster owns. It may take or delete those that an
 * earlier cluster of the same name has left. It creates no other objects, except
 * ValkeyBackups, which {@link Retention} guards, and claims, which {@link VolumesKept} guards. A generated password may lack an owner,
 * as claims do, and gets no other content than a password that applications were given. No write changes the image of a pod, whatever admission does to it.
 */
public final class Ownership extends Invariant {

    private final Set<SecretText> given = new HashSet<>();

    /** The UIDs of generated passwords that were created for a cluster which was gone by then. */
    private final Set<String> late = new HashSet<>();

    /** Checks the world that {@code truth} shows. */
    public Ownership(Truth truth) {
        super("S14 Ownership", truth);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (before.key().kind() == Kind.POD && verb == WriteListener.Verb.UPDATE) {
            check(
                    !truth().api().admission().hasChangedImage(after),
                    "an operator's write has changed the image of " + after.key());
        }
        if (after.key().name().endsWith("-app")) {
            given.addAll(password(after));
        }
        if (before.key().kind() == Kind.CLAIM) {
            // A claim may outlive its cluster, so its labels say whose it is.
            check(
                    truth().clusters().stream()
                            .filter(cluster -> after.ownedBy(cluster.uid()))
                            .allMatch(cluster ->
                                    cluster.key().name().equals(after.claim().cluster())),
                    "an operator gave " + after.key() + " to a cluster of another name");
            return;
        }
        if (truth().clusters().stream()
                .anyMatch(cluster -> isGeneratedPassword(before, cluster)
                        && isOwnOrNobodys(before, cluster)
                        && isOwnOrNobodys(after, cluster))) {
            check(
                    verb != WriteListener.Verb.DELETE
                            && (password(before).equals(password(after)) || given.containsAll(password(after)))
                            && keepsPasswordsOfUsers(before, after),
                    "an operator changed or deleted " + before.key());
            return;
        }
        if (verb == WriteListener.Verb.CREATE && before.key().name().endsWith("-generated-password")) {
            // It has no owner at first, so nothing stops its creation for a cluster that was deleted a moment ago.
            late.add(after.uid());
            return;
        }
        if (late.contains(before.uid())
                && verb == WriteListener.Verb.UPDATE
                && before.owner().isEmpty()
                && password(before).equals(password(after))
                && keepsPasswordsOfUsers(before, after)
                && truth().clusters().stream().noneMatch(cluster -> isGeneratedPassword(before, cluster))) {
            // With the deleted cluster as its owner, Kubernetes removes it.
            return;
        }
        if (before.owner().isEmpty()
                && before.key().kind() != Kind.CLUSTER
                && before.key().kind() != Kind.BACKUP
                && (verb == WriteListener.Verb.DELETE || after.owner().isPresent())) {
            check(
                    truth().clusters().stream()
                            .anyMatch(cluster ->
                                    before.key().name().startsWith(cluster.key().name())
                                            && (verb == WriteListener.Verb.DELETE || after.ownedBy(cluster.uid()))),
                    "an operator took or deleted " + before.key() + ", which was made for a cluster of another name");
            return;
        }
        if (before.key().kind() == Kind.CLUSTER) {
            check(
                    verb == WriteListener.Verb.UPDATE
                            && before.cluster().spec().equals(after.cluster().spec()),
                    "an operator wrote more than the status of " + before.key());
        } else if (before.key().kind() == Kind.BACKUP) {
            check(
                    before.backup().clusterRef().equals(after.backup().clusterRef())
                            && before.backup().keep().equals(after.backup().keep()),
                    "an operator wrote more than the status of " + before.key());
        } else {
            check(before.owner().isPresent(), "an operator wrote to " + before.key() + ", which no cluster owns");
        }
        check(after.owner().equals(before.owner()), "an operator changed the owner of " + before.key());
    }

    /** An operator adds and removes the password of a further user, but never overwrites it. */
    private static boolean keepsPasswordsOfUsers(Stored before, Stored after) {
        Map<String, String> now = ((Content.Passwords) after.content()).secret().data();
        return ((Content.Passwords) before.content())
                .secret().data().entrySet().stream()
                        .filter(old -> !old.getKey().equals(SecretText.PASSWORD_KEY))
                        .allMatch(old ->
                                now.getOrDefault(old.getKey(), old.getValue()).equals(old.getValue()));
    }

    private static boolean isGeneratedPassword(Stored object, Stored cluster) {
        ClusterKey key = new ClusterKey(cluster.key().namespace(), cluster.key().name());
        return object.key().equals(ObjectKey.catalog(Kind.SECRET, Password.generatedSecret(key)));
    }

    private static boolean isOwnOrNobodys(Stored object, Stored cluster) {
        return object.owner().isEmpty() || object.ownedBy(cluster.uid());
    }

    private static List<SecretText> password(Stored secret) {
        return secret.content() instanceof Content.Passwords(Catalog.Secret content)
                ? Binding.password(content).stream().toList()
                : List.of();
    }
}
