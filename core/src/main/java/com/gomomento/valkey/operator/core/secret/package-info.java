/** How passwords are read from Secrets. This package is not API. */
package com.gomomento.valkey.operator.core.secret;
