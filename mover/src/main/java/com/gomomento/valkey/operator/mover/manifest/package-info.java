/** The stored format of a backup, which docs/user/BACKUP_FORMAT.md describes. */
package com.gomomento.valkey.operator.mover.manifest;
