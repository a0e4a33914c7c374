package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.List;

/**
 * Keeps the server in a restored copy of a pod from starting. With a restored {@code nodes.conf}, it would have the node id of a member, and
 * would tell the original cluster that this member has moved to its address.
 *
 * <p>The server includes an empty file, and ends if that is missing. The kubelet makes the file's name from the pod's namespace and from the
 * label that Velero adds, so the name is right only in the original.
 */
final class CopyGuard {

    /** The label that Velero puts on all that it restores. */
    static final String RESTORED = "velero.io/restore-name";

    private static final String FILE = "not-a-restored-pod-";

    static final List<EnvVar> VARIABLES = List.of(
            PodParts.fieldVariable("POD_NAMESPACE", "metadata.namespace"),
            PodParts.fieldVariable("POD_RESTORE", "metadata.labels['" + RESTORED + "']"));

    static final List<String> ARGUMENTS =
            List.of("--include", ServerConfig.DIRECTIVES_DIR + "/" + FILE + "$(POD_NAMESPACE)$(POD_RESTORE)");

    private CopyGuard() {}

    /** Returns the file, as an item of the volume with the directives. It shows an annotation that no pod has. */
    static DownwardAPIVolumeFile file(ClusterKey cluster) {
        return PodParts.annotationFile(FILE + cluster.namespace(), Markers.PREFIX + "empty");
    }
}
