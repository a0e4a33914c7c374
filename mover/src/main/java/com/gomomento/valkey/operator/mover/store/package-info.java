/** Where backups are kept: S3-compatible storage, or a volume. */
package com.gomomento.valkey.operator.mover.store;
