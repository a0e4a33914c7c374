/** When are backups taken and deleted, and how does data get into empty shards? */
package com.gomomento.valkey.operator.core.plan.backup;
