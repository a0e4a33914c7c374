/** Keeps the users and certificates of running servers, between observation and plan. It uses no other sub-package than {@code step}. */
package com.gomomento.valkey.operator.core.reconcile.access;
