/** Carries out the plan for one shard on servers that run with {@code cluster-enabled no}. No API. */
package com.gomomento.valkey.operator.core.reconcile.standalone;
