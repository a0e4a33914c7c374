package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SidecarContainersTest {

    private static KubeObject spec(boolean fixedIds) {
        Sidecar proxy = new Sidecar(
                "proxy",
                "proxy:1",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                "100m",
                "64Mi",
                List.of(new Sidecar.Mount("/login", Optional.empty(), Optional.of("login"), Optional.empty())));
        KubernetesAction.CreateMember plain = Fixtures.member(Placement.ANYWHERE, Map.of());
        ServerSpec server = plain.spec()
                .server()
                .withSidecars(List.of(proxy))
                .withExporter(Optional.of(new Exporter("exporter:1", "100m", "64Mi", Optional.empty())));
        KubernetesAction.CreateMember member = new KubernetesAction.CreateMember(
                plain.name(),
                plain.shard(),
                0,
                Optional.empty(),
                plain.spec().withServer(server),
                plain.template(),
                plain.aclFile());
        VolumePods.Mount old = new VolumePods.Mount("claim", Optional.of("operator:1"));
        return new KubeObject(Models.fields(
                        PodTemplate.pod(Fixtures.declaration(), member, Optional.of(old), fixedIds, true)))
                .at("spec");
    }

    @Test
    void aSidecarStartsLastIsLockedDownAndMountsOnlyItsOwnVolumes() {
        KubeObject spec = spec(true);
        KubeObject proxy = spec.objects("initContainers").getLast();

        assertThat(spec.objects("initContainers"))
                .extracting(each -> each.text("name").orElseThrow())
                .containsExactly("prepare", "exporter", "proxy");
        assertThat(proxy.fields())
                .containsEntry("image", "proxy:1")
                .containsEntry("restartPolicy", "Always")
                .containsEntry(
                        "volumeMounts",
                        List.of(Map.of("name", "sidecar-proxy-0", "mountPath", "/login", "readOnly", true)));
        assertThat(proxy.at("securityContext").fields())
                .containsEntry("allowPrivilegeEscalation", false)
                .containsEntry("readOnlyRootFilesystem", true)
                .containsEntry("capabilities", Map.of("drop", List.of("ALL")))
                .containsEntry("runAsUser", 65532L);
    }

    /** With the server's user, a sidecar could read the server's Secrets through /proc. */
    @Test
    void aSidecarWithThePlatformsUserDoesNotSeeTheServersProcess() {
        KubeObject spec = spec(false);

        assertThat(spec.fields()).containsEntry("shareProcessNamespace", false);
        assertThat(spec.objects("initContainers")
                        .getLast()
                        .at("securityContext")
                        .fields())
                .doesNotContainKey("runAsUser");
    }
}
