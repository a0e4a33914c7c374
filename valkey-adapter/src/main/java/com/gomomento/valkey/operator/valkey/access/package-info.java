/** Lists and changes the users and certificates of running servers. This package is no API. */
package com.gomomento.valkey.operator.valkey.access;
