/** Turns samples of utilization into a number of shards. It uses no other room than {@code step}. */
package com.gomomento.valkey.operator.core.reconcile.load;
