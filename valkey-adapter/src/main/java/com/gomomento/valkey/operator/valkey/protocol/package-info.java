/**
 * Reads and writes RESP, for the operator and the mover alike. It opens no connection, and must work without GLIDE. This
 * package is no API.
 */
package com.gomomento.valkey.operator.valkey.protocol;
