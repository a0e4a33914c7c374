/** Connects to one server, carries commands and replies as bytes, and speaks the replication protocol. This package is no API. */
package com.gomomento.valkey.operator.mover.wire;
