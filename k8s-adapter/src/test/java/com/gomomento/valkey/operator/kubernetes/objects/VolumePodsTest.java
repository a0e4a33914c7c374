package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The pods that use a volume, and what is read from them. */
class VolumePodsTest {

    private static final String CLAIM = "orders-00b7c-4e1d2";
    private static final Start START = new Start(
            CLAIM,
            "stamp",
            Instant.EPOCH,
            0,
            new Position(new NodeId("a".repeat(40)), Role.PRIMARY, 7, SlotSet.of(1)),
            7,
            List.of(),
            SlotSet.of(2));

    @Test
    void aMemberOnAnOldVolumePreparesItWithinItsOwnResources() {
        KubeObject pod = new KubeObject(Models.fields(member()));

        KubeObject prepare = PodReader.container(pod.at("spec"), "initContainers", "prepare");
        assertThat(String.join(" ", prepare.words("command")))
                .endsWith(
                        "volume.args prepare /data /dev/termination-log /etc/valkey/start/start CLUSTER /etc/valkey/access/users.acl /etc/valkey/load/users.acl");
        assertThat(PodReader.container(pod.at("spec"), "containers").words("args"))
                .endsWith("--aclfile", "/etc/valkey/load/users.acl");
        assertThat(prepare.at("resources"))
                .isEqualTo(PodReader.container(pod.at("spec"), "containers").at("resources"));
        assertThat(pod.metadata().texts("annotations")).containsEntry(Start.ANNOTATION, START.text());
        assertThat(pod.at("spec", "securityContext").text("fsGroupChangePolicy"))
                .as("the files of an earlier user become writable at each start")
                .isEmpty();
        assertThat(pod.at("spec").objects("volumes").getLast().at("emptyDir").fields())
                .isEqualTo(Map.of("medium", "Memory", "sizeLimit", "2Mi"));
        assertThat(VolumeClaimManifests.mountedBy(pod)).contains(CLAIM);
    }

    @Test
    void aFailedPreparationEndsThePodWithItsSentence() throws IOException {
        PodView pod = view("""
                {"phase": "Failed", "initContainerStatuses": [{"name": "prepare", "state": {"terminated":
                {"exitCode": 1, "reason": "Error", "message": "the files have changed"}}}],
                "containerStatuses": [{"name": "valkey", "state": {"waiting": {"reason": "PodInitializing"}}}]}""");

        assertThat(pod.phase()).isEqualTo(PodView.Phase.FAILED);
        assertThat(pod.exit().map(PodView.Exit::message)).contains("container prepare: the files have changed");
        assertThat(pod.volume()).contains(CLAIM);
    }

    @Test
    void aPodThatWaitsForTheOperatorsImageSaysSo() throws IOException {
        PodView pod = view("""
                {"phase": "Pending", "initContainerStatuses": [{"name": "prepare", "state": {"waiting":
                {"reason": "ImagePullBackOff", "message": "no such image"}}}],
                "containerStatuses": [{"name": "valkey", "state": {"waiting": {"reason": "PodInitializing"}}}]}""");

        assertThat(pod.trouble()).contains(new PodView.Waiting("ImagePullBackOff", "container prepare: no such image"));
    }

    @Test
    void aReaderHasItsMessageOrTheReasonOfItsFailure() throws IOException {
        assertThat(ended("\"exitCode\": 0, \"message\": \"a=1\\nb=2\"")).contains("a=1\nb=2");
        assertThat(ended("\"exitCode\": 1, \"message\": \"the disk fails\\n\"")).contains("the disk fails");
        assertThat(ended("\"exitCode\": 137, \"reason\": \"OOMKilled\", \"message\": \"a=1\\nb=2\""))
                .contains("the pod ended without a result (OOMKilled, exit code 137): a=1 b=2");
        assertThat(reader("{\"phase\": \"Failed\", \"reason\": \"Evicted\"}").result())
                .contains("the pod ended without a result (Evicted)");
    }

    @Test
    void aReaderThatDoesNotStartHasItsTrouble() throws IOException {
        VolumeReader reader = reader("""
                {"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": "False", "message": "no node fits"}]}""");

        assertThat(reader.trouble()).contains("no node fits");
        assertThat(reader.result()).isEmpty();
    }

    @Test
    void aReaderThatLostItsSandboxHasFailed() throws IOException {
        VolumeReader reader = reader("""
                {"phase": "Pending", "conditions": [{"type": "PodReadyToStartContainers", "status": "False"}],
                 "containerStatuses": [{"name": "read", "containerID": "containerd://6036", "state": {"waiting": {}}}]}""");

        assertThat(reader.result()).contains("its Kubernetes node has restarted before the pod ran");
    }

    private static Optional<String> ended(String end) throws IOException {
        return reader("{\"containerStatuses\": [{\"name\": \"read\", \"state\": {\"terminated\": {" + end + "}}}]}")
                .result();
    }

    private static VolumeReader reader(String status) throws IOException {
        CreateMember member = Fixtures.member(Placement.ANYWHERE, Map.of());
        PersistentVolumeClaim claim = VolumeClaimManifests.claim(
                Fixtures.declaration(),
                member,
                new ObjectName("shop", CLAIM),
                new MemberVolume.Empty(Storage.of("1Gi"), false, Optional.empty()));
        Volume volume = Mirror.readable(VolumeClaimManifests.read(new KubeObject(Models.fields(claim)))
                        .volume())
                .orElseThrow();
        MoverReader.Seen seen = MoverReader.read(with(
                VolumePods.reader(
                        Fixtures.declaration(),
                        new VolumeAction.Read(volume, Placement.ANYWHERE),
                        "operator",
                        new ResourceRequirements(),
                        true),
                status));
        assertThat(seen.mover()).isEmpty();
        return seen.reader().orElseThrow();
    }

    private static PodView view(String status) throws IOException {
        return Mirror.readable(MirrorEntries.pod(with(member(), status))).orElseThrow();
    }

    @Test
    void noRuleAboutOtherPodsIsRequiredOfAMemberOnAnOldVolume() {
        AffinityTerm apart = new AffinityTerm(
                AffinityTerm.Kind.POD_ANTI,
                AffinityTerm.REQUIRED,
                "kubernetes.io/hostname",
                List.of(new AffinityTerm.Requirement("team", "In", List.of("orders"))));
        KubernetesAction.CreateMember usual = Fixtures.member(
                new Placement(List.of("zone-a"), ZoneSpread.REQUIRED, new TreeMap<>(), List.of(), List.of(apart)),
                Map.of());
        KubernetesAction.CreateMember old = usual.on(new MemberVolume.Old(START, Storage.Fsync.ALWAYS));
        ClusterKey key = Fixtures.declaration().key();

        assertThat(PodPlacement.spread(key, usual).toString()).contains("DoNotSchedule");
        assertThat(PodPlacement.spread(key, old).toString()).doesNotContain("DoNotSchedule");
        assertThat(Models.fields(PodPlacement.affinity(key, usual)).get("podAntiAffinity"))
                .asString()
                .contains("required");
        assertThat(Models.fields(PodPlacement.affinity(key, old)).get("podAntiAffinity"))
                .asString()
                .contains("team")
                .doesNotContain("required");
        assertThat(Models.fields(PodPlacement.affinity(key, old)).get("nodeAffinity"))
                .asString()
                .contains("required", "zone-a");
    }

    private static Pod member() {
        return PodTemplate.pod(
                Fixtures.declaration(),
                Fixtures.member(Placement.ANYWHERE, Map.of()).on(new MemberVolume.Old(START, Storage.Fsync.ALWAYS)),
                Optional.of(new VolumePods.Mount(CLAIM, Optional.of("operator"))),
                true,
                true);
    }

    private static KubeObject with(Pod model, String status) throws IOException {
        Map<String, Object> pod = Models.fields(model);
        OwnedObjects.metadata(pod).putAll(Map.of("uid", "u", "resourceVersion", "1"));
        pod.put("status", Json.read(status.getBytes(StandardCharsets.UTF_8)));
        return new KubeObject(pod);
    }
}
