/** Starts the watches, and wakes the clusters that a change concerns. This package is no API. */
package com.gomomento.valkey.operator.kubernetes.watch;
