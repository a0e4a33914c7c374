/** Keeps what the watches bring, and answers what is known about one cluster. This package is no API. */
package com.gomomento.valkey.operator.kubernetes.cache;
