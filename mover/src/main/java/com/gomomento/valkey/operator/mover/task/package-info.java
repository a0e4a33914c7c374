/** The task that the operator gives the mover, and the reports that the mover writes. */
package com.gomomento.valkey.operator.mover.task;
