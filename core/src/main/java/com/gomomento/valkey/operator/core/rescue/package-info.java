/**
 * Decides on a failover in the milliseconds after a primary's process has ended, before the next step of the loop. The package has no side effects.
 * It judges evidence and names the replica that takes over.
 */
package com.gomomento.valkey.operator.core.rescue;
