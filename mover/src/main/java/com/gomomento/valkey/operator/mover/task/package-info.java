/** What the mover is told, and what it reports. */
package com.gomomento.valkey.operator.mover.task;
