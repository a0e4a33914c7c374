/** Runs the failovers that can't wait for a plan. It uses no other sub-package than {@code step}. */
package com.gomomento.valkey.operator.core.reconcile.rescue;
