/** Chooses the number of shards by their load. The package only computes a decision from samples and the time. */
package com.gomomento.valkey.operator.core.load;
