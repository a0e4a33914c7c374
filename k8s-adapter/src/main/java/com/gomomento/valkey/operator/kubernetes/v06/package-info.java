/** Reads and changes what v0.6 has created, for the adoption of its clusters. This package is no API. */
package com.gomomento.valkey.operator.kubernetes.v06;
