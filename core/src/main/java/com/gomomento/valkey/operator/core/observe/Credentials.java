package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.SecretText;

/**
 * Passwords of the internal users. The operator creates them and stores them in a Secret.
 *
 * @param operator password with which the operator logs in
 * @param replication password with which replicas log in to their primary
 * @param rotation the value of the annotation that asked for these passwords; empty if none did
 */
public record Credentials(SecretText operator, SecretText replication, String rotation) {
    /** Creates passwords that no annotation has asked for. */
    public Credentials(SecretText operator, SecretText replication) {
        this(operator, replication, "");
    }
}
