/** Rules that introduce servers to each other, attach replicas, and make servers forget nodes that are gone. */
package com.gomomento.valkey.operator.core.plan.peers;
