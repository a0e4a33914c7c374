/** Notices that a primary has crashed, and orders the election of a replica. This package is no API. */
package com.gomomento.valkey.operator.valkey.failover;
