/** Rules that choose the primary of each shard, and move primaries between Kubernetes nodes. */
package com.gomomento.valkey.operator.core.plan.primaries;
