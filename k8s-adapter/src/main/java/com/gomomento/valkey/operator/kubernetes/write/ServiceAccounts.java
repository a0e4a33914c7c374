package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.objects.Conventions;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter.Creation;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Keeps a missing ServiceAccount from holding up a repair. The rolling update to that account then stops, and its message names it. */
final class ServiceAccounts {

    /** The API server's error text for a missing ServiceAccount. */
    private static final String MISSING = "error looking up service account";

    private ServiceAccounts() {}

    /**
     * Creates a pod. If the account in the spec of a cluster that has served is missing, the pod gets that of the other pods, or the
     * namespace's default.
     */
    static Creation orEarlier(
            OwnedWriter writer, ClusterDeclaration owner, Function<ClusterDeclaration, Creation> create) {
        Creation creation = create.apply(owner);
        Conventions wanted = owner.details().conventions();
        if (!(creation instanceof Creation.Failed(ActionResult.Rejected(String words)) && words.contains(MISSING))
                || wanted.serviceAccount().isEmpty()
                || owner.formedAt().isEmpty()) {
            return creation;
        }
        Optional<String> earlier = writer.pods(owner).stream()
                .flatMap(pod -> Stream.ofNullable(pod.annotations().get(Conventions.SERVICE_ACCOUNT)))
                .filter(name -> !wanted.serviceAccount().get().equals(name))
                .findFirst();
        return create.apply(
                owner.withDetails(owner.details().withConventions(new Conventions(wanted.common(), earlier))));
    }
}
