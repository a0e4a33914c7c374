/** Chooses the number of shards by their load. Pure arithmetic: samples and the time come in, a decision comes out. */
package com.gomomento.valkey.operator.core.load;
