/** Calls the API server, and reads its JSON within limits. This package is no API. */
package com.gomomento.valkey.operator.kubernetes.http;
