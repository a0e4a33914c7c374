package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ExternalAddress;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;

/** Tells where clients outside of Kubernetes find the cluster. */
final class ExternalStatus {
    private ExternalStatus() {}

    /** Returns {@code status.external}. */
    static Optional<ExternalAddress> of(Situation situation) {
        ClientObjects seen = situation.cluster().kubernetes().clientObjects();
        Optional<ExternalAddress> standalone = seen.address(ServiceName.PRIMARY)
                .map(address -> new ExternalAddress(
                        address,
                        (address.contains(":") ? "[" + address + "]" : address) + ":" + ServerConfig.CLIENT_PORT,
                        ""));
        return standalone.or(() -> seen.service(ServiceName.EXTERNAL)
                .flatMap(service -> situation
                        .spec()
                        .external()
                        .map(external -> of(
                                external,
                                service,
                                seen.address(ServiceName.EXTERNAL),
                                situation.metadata().key()))));
    }

    private static ExternalAddress of(
            External external, ClientObject.Service service, Optional<String> address, ClusterKey cluster) {
        String names = "*." + external.domain();
        String otherwise = service.options().type() == ServiceOptions.Type.NODE_PORT
                ? names + " must lead to your Kubernetes nodes"
                : "";
        return new ExternalAddress(
                address.orElse(""),
                service.announced().isEmpty()
                        ? ""
                        : cluster.name() + "." + service.announced() + ":"
                                + service.ports().get(ClientObject.Service.CLIENT_PORT),
                address.map(known -> names + " " + recordType(known) + " " + known)
                        .orElse(otherwise));
    }

    private static String recordType(String address) {
        if (address.contains(":")) {
            return "AAAA";
        }
        return address.matches("[\\d.]+") ? "A" : "CNAME";
    }
}
