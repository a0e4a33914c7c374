/**
 * ACL users, the passwords of the internal users, and TLS certificates. The package has no side effects. It compares what servers have with what they
 * should have, and names the next step. It knows nothing of shards and slots.
 */
package com.gomomento.valkey.operator.core.access;
