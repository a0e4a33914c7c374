package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.declare.Authentication;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.util.Optional;
import java.util.stream.Stream;

/** What each feature needs from the ports. An embedder's ports may lack it, and the cluster is then left alone with a message. */
public final class PortNeeds {

    private record Need(boolean used, boolean met, String message) {}

    private PortNeeds() {}

    /** Returns the message for the first feature that a cluster uses and that the ports can't serve. */
    public static Optional<String> unmet(Present cluster, KubernetesPort kubernetes, ValkeyPort valkey) {
        ClusterDeclaration spec = cluster.declaration();
        boolean seesServices = cluster.view().details().clientObjects().isPresent();
        boolean seesVolumes = cluster.view().details().volumes().isPresent();
        boolean missesVolumes = !seesVolumes && hasVolumes(cluster);
        String noServices = "this program supports neither spec.mode Standalone nor spec.external";
        return Stream.of(
                        new Need(
                                spec.reach().isStandalone(),
                                seesServices && valkey.standalone().isPresent(),
                                noServices),
                        new Need(spec.reach().external().isPresent(), seesServices, noServices),
                        new Need(
                                spec.addresses().equals(Optional.of(Addresses.STABLE)),
                                seesServices,
                                "this program does not support spec.addresses Stable"),
                        new Need(
                                spec.backup().isPresent() || spec.bootstrap().isPresent(),
                                kubernetes.backups().isPresent()
                                        && valkey.users().isPresent(),
                                "this program supports neither spec.backup nor spec.bootstrap"),
                        new Need(
                                spec.password().isPresent(),
                                kubernetes.passwords().isPresent()
                                        && valkey.users().isPresent(),
                                "this program does not support spec.password"),
                        new Need(
                                spec.authentication().equals(Optional.of(Authentication.REQUIRED)),
                                WithoutUsers.canBeClosed(kubernetes)
                                        && valkey.users().isPresent(),
                                "this program does not support spec.authentication Required"),
                        // A shard whose data is on a volume would look lost.
                        new Need(
                                missesVolumes,
                                kubernetes.volumes().isPresent(),
                                "this program does not support spec.storage"),
                        new Need(
                                missesVolumes,
                                seesVolumes,
                                "the cluster has volumes, but the operator can't list PersistentVolumeClaims; apply the RBAC rules of its release"))
                .filter(need -> need.used() && !need.met())
                .map(Need::message)
                .findFirst();
    }

    private static boolean hasVolumes(Present cluster) {
        return SpecInForce.eitherOf(cluster.declaration(), cluster.published())
                        .anyMatch(spec -> spec.storage().isPresent())
                || cluster.view().pods().values().stream()
                        .anyMatch(pod -> pod.volume().isPresent());
    }
}
