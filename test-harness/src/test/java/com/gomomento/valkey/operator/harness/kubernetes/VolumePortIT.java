package com.gomomento.valkey.operator.harness.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a real API server makes of claims and of the pods that use them. No pod here is ever scheduled. */
class VolumePortIT extends SharedBed {

    private static final ActionResult APPLIED = new ActionResult.Applied();
    private static final ActionResult ALREADY_DONE = new ActionResult.AlreadyDone();
    private static final Storage STORAGE = Storage.of("1Gi").withClassName("no-such-class");

    @Test
    void aNewMemberGetsOneClaimEvenIfItsPodIsCreatedTwice() throws Exception {
        TestCluster cluster = bed.cluster(port, "fresh");
        CreateMember member = cluster.member("00001").on(new MemberVolume.Empty(STORAGE, false, Optional.empty()));

        assertThat(cluster.run(member)).isEqualTo(APPLIED);
        assertThat(cluster.run(member)).isEqualTo(ALREADY_DONE);
        bed.deletePod(cluster, member);
        assertThat(cluster.run(member)).isEqualTo(APPLIED);

        Volume volume = volume(cluster);
        assertThat(volume.name())
                .isEqualTo(Volume.nameOf(member.name(), cluster.node(member).uid()));
        assertThat(cluster.pod(member).volume()).contains(volume.name());
        assertThat(volume.owner()).isEmpty();
        assertThat(volume.requestedBytes()).isEqualTo(1L << 30);
        assertThat(VolumeNotes.text(volume, VolumeNotes.CLUSTER))
                .isEqualTo(cluster.declaration().uid());
    }

    @Test
    void aMarkChangesOnlyTheClustersOwnReferenceAndNothingThatHasChanged() throws Exception {
        TestCluster cluster = withVolume(bed.cluster(port, "marked"));
        Volume stale = volume(cluster);
        String other = bed.cluster(port, "bystander").declaration().uid();
        String account = bed.admin()
                .serviceAccounts()
                .inNamespace(bed.namespace())
                .withName("default")
                .require()
                .getMetadata()
                .getUid();
        patch(
                stale,
                "{\"ownerReferences\": [{\"apiVersion\": \"v1\", \"kind\": \"ServiceAccount\", \"name\": \"default\", \"uid\": \""
                        + account
                        + "\", \"controller\": true}, {\"apiVersion\": \"valkey.gomomento.com/v1alpha1\", \"kind\": \"ValkeyCluster\", \"name\": \"bystander\", \"uid\": \""
                        + other + "\"}]}");
        SortedMap<String, String> notes = new TreeMap<>(Map.of(VolumeNotes.STANDING, "HEIR"));

        assertThat(run(cluster, new VolumeAction.Mark(stale, notes, true))).isEqualTo(ALREADY_DONE);
        assertThat(run(cluster, new VolumeAction.Delete(stale, List.of()))).isEqualTo(ALREADY_DONE);
        assertThat(volume(cluster).annotations()).doesNotContainKey(VolumeNotes.STANDING);

        assertThat(run(cluster, new VolumeAction.Mark(volume(cluster), notes, true)))
                .isEqualTo(APPLIED);
        assertThat(owners(stale))
                .containsExactlyInAnyOrder(account, cluster.declaration().uid());
        assertThat(volume(cluster).annotations()).containsAllEntriesOf(notes).containsKey(VolumeNotes.MEMBER);
        assertThat(run(cluster, new VolumeAction.Mark(volume(cluster), new TreeMap<>(), false)))
                .isEqualTo(APPLIED);
        assertThat(owners(stale)).containsExactly(account);
    }

    @Test
    void aClaimThatCannotGrowIsRefusedInTheApiServersWords() throws Exception {
        TestCluster cluster = withVolume(bed.cluster(port, "small"));

        assertThat(run(cluster, new VolumeAction.Grow(volume(cluster), "2Gi", Instant.EPOCH)))
                .isInstanceOfSatisfying(
                        ActionResult.Rejected.class,
                        refusal -> assertThat(refusal.toString()).contains("bound claims"));
        assertThat(run(cluster, new VolumeAction.Delete(volume(cluster), List.of())))
                .isEqualTo(APPLIED);
        assertThat(cluster.view().volumes().volumes().values()).allMatch(Volume::terminating);
    }

    @Test
    void aMembersClaimGetsItsLabelsBack() throws Exception {
        TestCluster cluster = withVolume(bed.cluster(port, "peeled"));
        Volume before = volume(cluster);

        patch(before, "{\"labels\": null}");

        TestCluster.eventually("the labels are back", () -> {
            assertThat(volume(cluster).uid()).isEqualTo(before.uid());
            return claim(before)
                    .require()
                    .getMetadata()
                    .getLabels()
                    .equals(Markers.labels(cluster.key(), before.shard()));
        });
    }

    @Test
    void theReaderAndTheMemberOnAnOldVolumePassALimitRangeAndPodSecurity() throws Exception {
        String limited = bed.makeNamespace(
                bed.namespace() + "-limited", Map.of("pod-security.kubernetes.io/enforce", "restricted"));
        bed.admin().resource("""
                {"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "limits"},
                "spec": {"limits": [{"type": "Container", "min": {"cpu": "400m"}, "max": {"cpu": "500m", "memory": "1Gi"}}]}}""").inNamespace(limited).create();
        TestCluster cluster = withVolume(bed.cluster(port, limited, "again", "no-such-config"));
        Volume volume = volume(cluster);
        port.runMoversFrom("example.com/operator:1");

        assertThat(run(cluster, new VolumeAction.Read(volume, Placement.ANYWHERE)))
                .isEqualTo(APPLIED);
        VolumeReader reader =
                Objects.requireNonNull(cluster.view().volumes().readers().get(volume.name()));
        assertThat(cluster.view().backups()).isEqualTo(BackupView.NONE);
        assertThat(run(cluster, new VolumeAction.DeleteReader(reader))).isEqualTo(APPLIED);
        assertThat(cluster.view().volumes().readers()).isEmpty();

        Position position = new Position(new NodeId("a".repeat(40)), Role.PRIMARY, 7, SlotSet.of(1));
        Start start = new Start(volume.name(), "stamp", Instant.EPOCH, 0, position, 7, List.of(), SlotSet.of(2));
        CreateMember heir = cluster.member("00002").on(new MemberVolume.Old(start, Storage.Fsync.ALWAYS));
        assertThat(cluster.run(heir)).isEqualTo(APPLIED);
        assertThat(cluster.pod(heir).volume()).contains(volume(cluster).name());
        assertThat(bed.admin()
                        .pods()
                        .inNamespace(limited)
                        .withName(heir.name().value())
                        .require()
                        .getStatus()
                        .getQosClass())
                .isEqualTo("Guaranteed");
    }

    private static TestCluster withVolume(TestCluster cluster) {
        assertThat(cluster.run(cluster.member("00001").on(new MemberVolume.Empty(STORAGE, false, Optional.empty()))))
                .isEqualTo(APPLIED);
        return cluster;
    }

    private static Volume volume(TestCluster cluster) {
        SortedMap<String, Volume> volumes = cluster.view().volumes().volumes();
        assertThat(volumes).hasSize(1);
        return volumes.firstEntry().getValue();
    }

    private ActionResult run(TestCluster cluster, VolumeAction action) {
        return port.volumes()
                .orElseThrow()
                .run(cluster.declaration(), List.of(action))
                .getFirst();
    }

    private Resource<PersistentVolumeClaim> claim(Volume volume) {
        return bed.admin().persistentVolumeClaims().inNamespace(bed.namespace()).withName(volume.name());
    }

    private void patch(Volume volume, String metadata) {
        claim(volume).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": " + metadata + "}");
    }

    private List<String> owners(Volume volume) {
        return claim(volume).require().getMetadata().getOwnerReferences().stream()
                .map(OwnerReference::getUid)
                .toList();
    }
}
