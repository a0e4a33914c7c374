/** Connects to servers, logs in, and carries commands and replies within their limits. This package is no API. */
package com.gomomento.valkey.operator.valkey.wire;
