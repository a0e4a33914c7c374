/** Sends the commands of a plan, each after a last check of its guard. This package is no API. */
package com.gomomento.valkey.operator.valkey.command;
