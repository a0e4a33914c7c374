/** Asks servers about their state, and parses the replies. This package is no API. */
package com.gomomento.valkey.operator.valkey.read;
