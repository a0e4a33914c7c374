/** What is known of the servers' directives: their names, the values that they take, and the values that harm a cluster. */
package com.gomomento.valkey.operator.core.directive;
