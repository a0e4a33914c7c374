/** Rules about how clients find the cluster: Services, their EndpointSlices, and the ConfigMap for applications. */
package com.gomomento.valkey.operator.core.plan.clients;
