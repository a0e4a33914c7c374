/** Adopts running clusters of v0.6, and gives them back. It uses no other sub-package than {@code step}. */
package com.gomomento.valkey.operator.core.reconcile.adoption;
