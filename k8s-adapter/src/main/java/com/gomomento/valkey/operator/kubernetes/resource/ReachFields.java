package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.plan.ExternalAddress;
import java.util.Optional;

/** Reads the fields that say how clients reach a cluster. */
final class ReachFields {
    private ReachFields() {}

    /** Reads them from the spec of a ValkeyCluster. */
    static Reach of(Fields spec) {
        Fields external = spec.object("external");
        return new Reach(
                spec.word("mode", Words.MODES).orElse(ClusterMode.CLUSTER),
                service(spec.object("service"), ServiceOptions.Type.CLUSTER_IP),
                spec.has("external")
                        ? Optional.of(new External(
                                external.requiredText("domain"),
                                external.integer("firstPort").orElse(External.DEFAULT_FIRST_PORT),
                                !external.has("announce") || external.flag("announce"),
                                service(external.object("service"), ServiceOptions.Type.LOAD_BALANCER)))
                        : Optional.empty());
    }

    private static ServiceOptions service(Fields service, ServiceOptions.Type unlessSet) {
        return new ServiceOptions(
                service.word("type", Words.SERVICE_TYPES).orElse(unlessSet),
                service.textMap("annotations"),
                service.texts("loadBalancerSourceRanges"));
    }

    /** Reads {@code external} from the status of a ValkeyCluster. */
    static Optional<ExternalAddress> address(Fields status) {
        Fields external = status.object("external");
        return status.has("external")
                ? Optional.of(new ExternalAddress(
                        external.text("address").orElse(""),
                        external.text("endpoint").orElse(""),
                        external.text("dnsRecord").orElse("")))
                : Optional.empty();
    }
}
