package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.SecretText;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Writes the two Secrets of {@code spec.password}. Each write can be repeated. An adapter that has this port also fills
 * {@code ViewDetails.bindings} and {@code ViewDetails.ownsPassword}.
 */
public interface PasswordPort {

    /**
     * Creates the Secret {@link Password#generatedSecret} without an owner. If there is one, it stays as it is.
     *
     * @param known the password that it gets, a character for each byte. If this is empty, the password is random.
     */
    ActionResult createPassword(ClusterDeclaration owner, Optional<SecretText> known);

    /** Like {@link #createPassword}, but a Secret that the operator has created earlier gets this password. It refuses any other Secret. */
    default ActionResult keepPassword(ClusterDeclaration owner, SecretText password) {
        return new ActionResult.Rejected("this Kubernetes adapter can't keep a password; write spec.password again");
    }

    /**
     * Changes the keys of that Secret which have the passwords of further users. It refuses a Secret that the operator did not create.
     *
     * @param added each key's password, which is random if it is empty. A key that exists stays as it is.
     */
    default ActionResult changePasswords(
            ClusterDeclaration owner, SortedMap<String, Optional<SecretText>> added, Set<String> removed) {
        return new ActionResult.Rejected(
                "this Kubernetes adapter can't generate the passwords of users; write passwordSecretRefs");
    }

    /** Makes the cluster the owner of that Secret, or takes that owner away. It refuses a Secret that the operator did not create. */
    ActionResult ownPassword(ClusterDeclaration owner, boolean owned);

    /** Creates or changes the Secret for applications with this name, which the cluster owns. */
    ActionResult writeBinding(ClusterDeclaration owner, String name, Catalog.Secret content);

    /** Deletes that Secret, if the cluster owns it. */
    ActionResult deleteBinding(ClusterDeclaration owner, String name);
}
