/** Data outside of the clusters: the files of backups, and the servers that imports read. */
package com.gomomento.valkey.operator.sim.store;
