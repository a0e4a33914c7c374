/** Speaks RESP 2 and the replication protocol with one server. This package is no API. */
package com.gomomento.valkey.operator.mover.wire;
