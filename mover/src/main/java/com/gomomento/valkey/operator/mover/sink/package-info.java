/** Writes into the operator's cluster: one pipeline for each shard's primary, with every reply checked. */
package com.gomomento.valkey.operator.mover.sink;
