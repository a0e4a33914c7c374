package com.gomomento.valkey.operator.core.reconcile.adoption;

import com.gomomento.valkey.operator.core.model.NodeName;
import java.util.Optional;

/** What the status says while a cluster of v0.6 is being adopted. */
final class AdoptionMessages {

    static final String PASSWORDS = "creating the operator's passwords";

    static final String NO_PASSWORD = "repl-password can't be read from its Secret";

    private AdoptionMessages() {}

    static String undoing(Optional<String> error) {
        return "giving this cluster back to v0.6"
                + error.map(words -> ": " + words).orElse("");
    }

    static String waiting(String why) {
        return "this cluster of v0.6 is not repaired until it is adopted: " + why;
    }

    static String held(String by) {
        return "remove " + by + " to begin";
    }

    static String notAdmitted(NodeName node, Optional<String> error) {
        return error.map(words -> node + " did not load its users (" + words + "); if it is dead, delete its pod")
                .orElse("waiting until " + node + " knows the operator's users");
    }
}
