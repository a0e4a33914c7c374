/** Adopts running clusters of v0.6, and gives them back. It uses no other room than {@code step}. */
package com.gomomento.valkey.operator.core.reconcile.adoption;
