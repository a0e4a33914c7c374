/** Reads and checks certificates and keys, and makes TLS handshakes. This package is no API. */
package com.gomomento.valkey.operator.valkey.tls;
