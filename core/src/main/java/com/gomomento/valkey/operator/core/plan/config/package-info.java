/** Rules that change the directives and users of servers, and that fall back to the previous spec if pods of the new one fail. */
package com.gomomento.valkey.operator.core.plan.config;
