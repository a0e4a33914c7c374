/** Decides which standalone server has the newest data, and shows the servers to the planner as one shard. This package is not API. */
package com.gomomento.valkey.operator.core.standalone;
