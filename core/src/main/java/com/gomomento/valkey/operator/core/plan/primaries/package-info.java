/** Who leads each shard? These rules choose primaries and move them between Kubernetes nodes. */
package com.gomomento.valkey.operator.core.plan.primaries;
