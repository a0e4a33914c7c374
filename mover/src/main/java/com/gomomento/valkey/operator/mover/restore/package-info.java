/** Fills the operator's cluster from a backup or from plain RDB files. Each file is read twice: to check it, and to copy it. */
package com.gomomento.valkey.operator.mover.restore;
