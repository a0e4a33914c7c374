/** A model of the mover: its pods, and what its process does to servers and to the store. */
package com.gomomento.valkey.operator.sim.mover;
