/** Turns samples of utilization into a number of shards. It uses no other sub-package than {@code step}. */
package com.gomomento.valkey.operator.core.reconcile.load;
