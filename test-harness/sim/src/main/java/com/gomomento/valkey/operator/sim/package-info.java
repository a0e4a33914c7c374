/**
 * A deterministic world in which the production loop runs: virtual time, one seed, models of Kubernetes and Valkey, and
 * faults. The same seed gives the same history on every Kubernetes node, byte for byte.
 *
 * <p>This module depends only on the core. It must not use threads, the real clock, or any randomness except
 * {@link com.gomomento.valkey.operator.sim.Dice}.
 */
package com.gomomento.valkey.operator.sim;
