/** Carries out what is decided for backups, restores and imports. */
package com.gomomento.valkey.operator.core.reconcile.backup;
