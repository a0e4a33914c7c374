package com.gomomento.valkey.operator.core.reconcile.adoption;

import com.gomomento.valkey.operator.core.model.NodeName;
import java.util.Optional;

/** What the status says while a cluster of Momento's operator is being adopted. */
final class AdoptionMessages {

    static final String PASSWORDS = "creating the operator's passwords";

    static final String NO_PASSWORD = "repl-password can't be read from its Secret";

    private AdoptionMessages() {}

    static String undoing(Optional<String> error) {
        return "giving this cluster back to Momento's operator"
                + error.map(words -> ": " + words).orElse("");
    }

    static String waiting(String why) {
        return "this cluster of Momento's operator is not repaired until it is adopted: " + why;
    }

    static String held(String by) {
        return "remove " + by + " to begin";
    }

    static String wouldShrink(int owning, String field, int value) {
        return owning + " shards own slots, but " + field + " is " + value
                + ", and a scale-in can evict keys; set it to " + owning
                + ", and lower it after the adoption if you want fewer shards";
    }

    static String notAdmitted(NodeName node, Optional<String> error) {
        return error.map(words -> node + " did not load its users (" + words + "); if it is dead, delete its pod")
                .orElse("waiting until " + node + " knows the operator's users");
    }
}
