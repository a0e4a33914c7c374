/** Takes a backup, and deletes one. */
package com.gomomento.valkey.operator.mover.backup;
