/** Copies a running Redis or Valkey into the operator's cluster, and cuts over. This package is no API. */
package com.gomomento.valkey.operator.mover.imports;
