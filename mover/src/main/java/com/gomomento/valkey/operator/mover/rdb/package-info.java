/**
 * Reads RDB files of Redis 6.2 to 8 and of Valkey as a stream. It decodes the names of keys, and hands values on in the form that
 * {@code RESTORE} takes. It knows nothing of servers or stores.
 */
package com.gomomento.valkey.operator.mover.rdb;
