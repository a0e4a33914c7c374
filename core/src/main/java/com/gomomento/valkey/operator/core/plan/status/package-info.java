/** Writes the status, its conditions and the log lines of a plan. */
package com.gomomento.valkey.operator.core.plan.status;
