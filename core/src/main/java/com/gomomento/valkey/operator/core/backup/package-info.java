/** Backups, restores and imports: what users ask for, what the mover is told, and what it reports. */
package com.gomomento.valkey.operator.core.backup;
