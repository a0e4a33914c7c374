package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.model.ClusterMode;

/**
 * The cluster that writes a journal.
 *
 * @param cluster {@code namespace/name}
 */
record Writer(String cluster, ClusterMode mode, Provenance provenance) {}
