package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MoverPodTest {
    private final ClusterDeclaration cluster =
            ClusterDeclaration.of(new ClusterKey("shop", "orders"), "uid", "small", 1, 0);

    private static KubeObject mover(ClusterDeclaration owner, Map<String, String> environment) {
        Store store = new Store(new Store.Volume("backups"), Optional.empty());
        MoverTask.Job job = new MoverTask.Restore(
                store, Optional.empty(), Optional.empty(), List.of(), SlotSet.EMPTY, MoverTask.Extent.LIST);
        return new KubeObject(Models.fields(MoverPod.pod(
                owner,
                new MoverTask("token", job, Optional.empty(), Optional.empty()),
                "image",
                environment,
                new ResourceRequirements(),
                true,
                List.of())));
    }

    @Test
    void theMoversOwnAnnotationsAreAddedAndReplaceNone() {
        ClusterDeclaration owner = cluster.with()
                .podAnnotations(new TreeMap<>(Map.of("team", "shop")))
                .moverAnnotations(
                        new TreeMap<>(Map.of("gke-gcsfuse/volumes", "true", "team", "other", MoverPod.TOKEN, "other")))
                .build();

        assertThat(mover(owner, Map.of()).annotations())
                .containsEntry("gke-gcsfuse/volumes", "true")
                .containsEntry("team", "shop")
                .containsEntry(MoverPod.TOKEN, "token");
    }

    @Test
    void aMoverHasTheAdministratorsVariablesAndKeepsItsKubernetesNode() {
        KubeObject pod = mover(cluster, Map.of("AWS_EC2_METADATA_DISABLED", "true"));

        assertThat(PodReader.container(pod.at("spec"), "containers", MoverPod.CONTAINER)
                        .objects("env"))
                .containsExactly(new KubeObject(Map.of("name", "AWS_EC2_METADATA_DISABLED", "value", "true")));
        assertThat(pod.annotations()).containsEntry("karpenter.sh/do-not-disrupt", "true");
    }
}
