package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.declare.Authentication;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.DeclaredUsers;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;

/**
 * Whom a cluster lets in if neither its spec nor its ValkeyConfig names a user. Nothing stores that a cluster may stay open, because a
 * copied or outdated note would open a closed one. It stays open because its ACL file is open.
 */
public enum WithoutUsers {
    /** Everybody may run every command. */
    OPEN,
    /** The user {@code default} has a generated password. */
    PASSWORD,
    /** Only the servers can tell. Their users stay, and are stored in the ACL file, from which the next step decides. */
    AS_IT_RUNS;

    /** True if these ports can give a cluster a password that its spec does not name. Otherwise a cluster without users is open. */
    public static boolean canBeClosed(KubernetesPort kubernetes) {
        return kubernetes.passwords().isPresent() && kubernetes.objects().isPresent();
    }

    /** Decides for a cluster. {@code remembered} is the ACL file that was stored last. */
    public static WithoutUsers of(Present cluster, Optional<AclFile> remembered) {
        Optional<Authentication> written = cluster.declaration().authentication();
        if (written.isPresent()) {
            return written.get() == Authentication.NONE ? OPEN : PASSWORD;
        }
        boolean hadTheField =
                lastValid(cluster).flatMap(ClusterDeclaration::authentication).isPresent();
        if (hadTheField || hasHadPassword(cluster)) {
            return PASSWORD;
        }
        List<PodView> pods = cluster.view().pods().values().stream()
                .filter(pod -> !pod.finished())
                .toList();
        return cluster.view()
                .aclFile()
                .or(() -> remembered)
                .map(file -> ofFile(file, pods))
                .orElseGet(() -> pods.isEmpty() ? atCreation(cluster) : AS_IT_RUNS);
    }

    /** True if applications may rely on a password of the user {@code default}. */
    static boolean hasHadPassword(Present cluster) {
        return cluster.declaration().requests().containsKey(Password.IMPLIED)
                || !cluster.view().details().bindingsOf(AclUser.DEFAULT).isEmpty()
                || lastValid(cluster).flatMap(ClusterDeclaration::password).isPresent();
    }

    static Optional<ClusterDeclaration> lastValid(Present cluster) {
        return SpecInForce.stored(cluster.published()).map(StoredSpec::declaration);
    }

    private static WithoutUsers ofFile(AclFile file, List<PodView> pods) {
        if (Account.isOpen(file.users())) {
            return OPEN;
        }
        // A file that no pod notes may have been damaged by hand. Clients of an open cluster must not be locked out for
        // that.
        String fingerprint = file.fingerprint().hex();
        return pods.isEmpty()
                        || pods.stream()
                                .anyMatch(pod ->
                                        fingerprint.equals(pod.annotations().get(Markers.ACCESS)))
                ? PASSWORD
                : AS_IT_RUNS;
    }

    private static WithoutUsers atCreation(Present cluster) {
        List<Volume> volumes = cluster.view().volumes().volumes().values().stream()
                .filter(volume ->
                        cluster.declaration().storage().isPresent() && volume.bound() && !volume.terminating())
                .toList();
        boolean open = volumes.isEmpty()
                ? cluster.view().records().isEmpty()
                        && DeclaredUsers.isOpenInConfig(cluster.declaration(), cluster.catalog())
                : wereOpen(volumes);
        return open ? OPEN : PASSWORD;
    }

    /** A volume gets the note together with the position of its server. */
    private static boolean wereOpen(List<Volume> volumes) {
        return volumes.stream().anyMatch(volume -> VolumeNotes.has(volume, VolumeNotes.OPEN))
                && volumes.stream()
                        .filter(volume -> VolumeNotes.has(volume, VolumeNotes.POSITION))
                        .allMatch(volume -> VolumeNotes.has(volume, VolumeNotes.OPEN));
    }
}
