/**
 * Who may connect: users, the passwords of the internal users, and certificates. Pure: it compares what servers have with what they
 * should have, and names the next step. It knows nothing of shards and slots.
 */
package com.gomomento.valkey.operator.core.access;
