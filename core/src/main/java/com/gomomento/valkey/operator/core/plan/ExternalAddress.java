package com.gomomento.valkey.operator.core.plan;

/**
 * Where clients outside of Kubernetes find a cluster. Each text is empty while it is not known.
 *
 * @param address the IP address or host name of the load balancer
 * @param endpoint host and port to give to clients
 * @param dnsRecord the DNS record that the user has to create, for people to read
 */
public record ExternalAddress(String address, String endpoint, String dnsRecord) {}
