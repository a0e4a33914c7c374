package com.gomomento.valkey.operator.harness.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.ApplyAclFile;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.ApplyDisruptionBudget;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.ApplyServerConfig;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.ApplyService;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateCredentials;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeleteRecord;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.MarkPod;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.WriteRecordStatus;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ActionResult.AlreadyDone;
import com.gomomento.valkey.operator.core.port.ActionResult.Applied;
import com.gomomento.valkey.operator.core.port.ActionResult.Rejected;
import com.gomomento.valkey.operator.harness.scenario.LocalCluster;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Each action on a real API server: done, done again, and what users made of its object in between. */
class ActionsIT extends SharedBed {

    private static final AclFile ACCESS = new AclFile("user default on nopass\n", "primaryuser _replication\n");
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    @Test
    void everythingThatIsMadeIsSeenAtOnceAndMadeOnlyOnce() throws Exception {
        TestCluster cluster = bed.cluster(port, "whole");
        CreateMember member = cluster.member("00001");
        List<KubernetesAction> actions = List.of(
                new ApplyService(),
                new ApplyServerConfig("port 6379\n"),
                new ApplyAclFile(ACCESS),
                new ApplyDisruptionBudget(3),
                member);

        assertThat(cluster.run(new CreateCredentials())).isEqualTo(new Applied());
        assertThat(port.execute(cluster.declaration(), actions)).hasSize(5).containsOnly(new Applied());

        KubernetesView view = cluster.view();
        assertThat(view.servicePresent()).isTrue();
        assertThat(view.serverConfig()).contains("port 6379\n");
        assertThat(view.credentials()).isPresent();
        assertThat(view.aclFile()).contains(ACCESS);
        assertThat(view.minAvailable()).hasValue(3);
        assertThat(cluster.node(member).status()).isEqualTo(NodeRecord.Status.NEW);
        PodView pod = cluster.pod(member);
        assertThat(pod.phase()).isEqualTo(PodView.Phase.PENDING);
        assertThat(pod.template()).contains(member.template());
        assertThat(pod.image()).isEqualTo("docker.io/valkey/valkey:9.1.2");
        Thread.sleep(500);
        assertThat(port.execute(cluster.declaration(), List.of(member, new CreateCredentials())))
                .containsOnly(new AlreadyDone());
        assertThat(cluster.view().credentials()).isEqualTo(view.credentials());
    }

    @Test
    void whatAUserChangedOfOursIsRepairedAndWhatIsTheirsStays() throws Exception {
        TestCluster cluster = bed.cluster(port, "drift");
        assertThat(cluster.run(new ApplyService())).isEqualTo(new Applied());
        var service = bed.admin().services().inNamespace(bed.namespace()).withName("drift");

        service.patch(
                MERGE, "{\"metadata\":{\"labels\":{\"team\":\"shop\"}},\"spec\":{\"publishNotReadyAddresses\":true}}");
        TestCluster.eventually("the change is seen", () -> !cluster.view().servicePresent());
        assertThat(cluster.run(new ApplyService())).isEqualTo(new Applied());

        assertThat(cluster.view().servicePresent()).isTrue();
        Service repaired = service.get();
        assertThat(repaired.getSpec().getPublishNotReadyAddresses()).isNotEqualTo(true);
        assertThat(repaired.getMetadata().getLabels()).containsEntry("team", "shop");
        assertThat(cluster.run(new ApplyService())).isEqualTo(new AlreadyDone());
    }

    @Test
    void anObjectWithoutOurLabelIsOutOfSightUntilItIsApplied() throws Exception {
        TestCluster cluster = bed.cluster(port, "unlabelled");
        cluster.run(new ApplyServerConfig("port 6379\n"));
        bed.admin()
                .configMaps()
                .inNamespace(bed.namespace())
                .withName("unlabelled-config")
                .patch(MERGE, "{\"metadata\":{\"labels\":{\"app.kubernetes.io/managed-by\":null}}}");
        TestCluster.eventually(
                "it is out of sight", () -> cluster.view().serverConfig().isEmpty());

        assertThat(cluster.run(new ApplyServerConfig("port 6379\n"))).isEqualTo(new Applied());

        TestCluster.eventually("it is back", () -> cluster.view().serverConfig().isPresent());
    }

    @Test
    void passwordsWithoutOurLabelAreFoundAgain() throws Exception {
        TestCluster cluster = bed.cluster(port, "hidden");
        cluster.run(new CreateCredentials());
        Optional<Credentials> before = cluster.view().credentials();
        bed.admin()
                .secrets()
                .inNamespace(bed.namespace())
                .withName("hidden-internal")
                .patch(MERGE, "{\"metadata\":{\"labels\":{\"app.kubernetes.io/managed-by\":null}}}");
        TestCluster.eventually("they are out of sight", () -> !cluster.view().credentialsStored());
        assertThat(cluster.view().credentials())
                .as("what servers are asked with meanwhile")
                .isEqualTo(before);

        assertThat(cluster.run(new CreateCredentials())).isEqualTo(new Applied());

        TestCluster.eventually("they are back", () -> cluster.view().credentialsStored());
        assertThat(cluster.view().credentials()).isEqualTo(before);
    }

    /** Servers know no others than those that they were started with. */
    @Test
    void passwordsCannotBeEditedAndComeBackAsTheyWere() throws Exception {
        TestCluster cluster = bed.cluster(port, "passwords");
        cluster.run(new CreateCredentials());
        Credentials first = cluster.view().credentials().orElseThrow();
        assertThat(first.operator().reveal())
                .matches("[0-9a-f]{64}")
                .isNotEqualTo(first.replication().reveal());
        var secret = bed.admin().secrets().inNamespace(bed.namespace()).withName("passwords-internal");
        assertThatThrownBy(() -> secret.patch(MERGE, "{\"data\":{\"operator-password\":null}}"))
                .hasMessageContaining("immutable");

        secret.delete();
        TestCluster.eventually("the loss is seen", () -> !cluster.view().credentialsStored());
        assertThat(cluster.run(new CreateCredentials())).isEqualTo(new Applied());
        assertThat(cluster.view().credentialsStored()).isTrue();
        assertThat(cluster.view().credentials()).contains(first);
    }

    @Test
    void aChangedFileReplacesTheOldOne() throws Exception {
        TestCluster cluster = bed.cluster(port, "files");
        cluster.run(new ApplyAclFile(ACCESS));
        AclFile changed = new AclFile("user default off\n", ACCESS.replication());

        assertThat(cluster.run(new ApplyAclFile(changed))).isEqualTo(new Applied());
        assertThat(cluster.view().aclFile()).contains(changed);
        assertThat(cluster.run(new ApplyDisruptionBudget(1))).isEqualTo(new Applied());
        assertThat(cluster.run(new ApplyDisruptionBudget(2))).isEqualTo(new Applied());
        assertThat(cluster.view().minAvailable()).hasValue(2);
    }

    @Test
    void marksAreSetWithoutTakingAwayOthers() throws Exception {
        TestCluster cluster = bed.cluster(port, "marks");
        CreateMember member = cluster.member("00001");
        cluster.run(member);
        var pod = bed.admin()
                .pods()
                .inNamespace(bed.namespace())
                .withName(member.name().value());
        pod.patch(MERGE, "{\"metadata\":{\"annotations\":{\"someone\":\"else\"}}}");
        String uid = cluster.pod(member).uid();
        String first = cluster.pod(member).version();
        MarkPod mark = new MarkPod(
                member.name(),
                uid,
                new TreeMap<>(Map.of("valkey.gomomento.com/role", "primary")),
                new TreeMap<>(Map.of("team", "shop")));

        assertThat(cluster.run(mark)).isEqualTo(new Applied());
        assertThat(cluster.pod(member).labels()).containsEntry("valkey.gomomento.com/role", "primary");
        // The scheduler and the kubelet write to the pod too, and a version that they have raised reads as Applied.
        TestCluster.eventually("a repeated mark to change nothing", () -> cluster.run(mark) instanceof AlreadyDone);

        Pod marked = pod.get();
        assertThat(marked.getMetadata().getAnnotations())
                .containsEntry("someone", "else")
                .containsEntry("team", "shop");

        MarkPod guarded = new MarkPod(member.name(), uid, new TreeMap<>(), new TreeMap<>(Map.of("team", "other")));
        assertThat(port.markIfUnchanged(cluster.declaration(), guarded, first)).isEqualTo(new AlreadyDone());
        assertThat(pod.get().getMetadata().getAnnotations()).containsEntry("team", "shop");
        TestCluster.eventually(
                "a mark with the present version",
                () -> port.markIfUnchanged(
                                cluster.declaration(),
                                guarded,
                                pod.get().getMetadata().getResourceVersion())
                        instanceof Applied);
        assertThat(pod.get().getMetadata().getAnnotations()).containsEntry("team", "other");

        MarkPod nothing = new MarkPod(member.name(), mark.uid(), new TreeMap<>(), new TreeMap<>());
        assertThat(port.markIfUnchanged(cluster.declaration(), nothing, first)).isEqualTo(new AlreadyDone());
        assertThat(port.markIfUnchanged(
                        cluster.declaration(), nothing, pod.get().getMetadata().getResourceVersion()))
                .isEqualTo(new AlreadyDone());

        assertThat(cluster.run(new MarkPod(member.name(), "another-uid", mark.labels(), mark.annotations())))
                .isInstanceOf(Rejected.class);
    }

    @Test
    void aRecordsStatusLeavesTheUtilizationAlone() throws Exception {
        TestCluster cluster = bed.cluster(port, "records");
        CreateMember member = cluster.member("00001");
        cluster.run(member);
        NodeRecord record = cluster.node(member);
        bed.custom(ValkeyKind.NODE)
                .withName(member.name().value())
                .subresource("status")
                .patch(MERGE, "{\"status\":{\"utilization\":{\"memoryUsedBytes\":42}}}");
        NodeRecord.Status status = new NodeRecord.Status(
                Lifecycle.ACTIVE,
                Optional.of(Role.PRIMARY),
                Optional.of("the pod's uid"),
                Optional.of("10.244.0.7"),
                Optional.of(new NodeId("0123456789abcdef0123456789abcdef01234567")));

        assertThat(cluster.run(new WriteRecordStatus(member.name(), record.uid(), status)))
                .isEqualTo(new Applied());
        assertThat(cluster.node(member).status()).isEqualTo(status);
        NodeRecord.Status leaving = new NodeRecord.Status(
                Lifecycle.LEAVING, Optional.empty(), status.podUid(), Optional.empty(), status.nodeId());
        assertThat(cluster.run(new WriteRecordStatus(member.name(), record.uid(), leaving)))
                .isEqualTo(new Applied());

        GenericKubernetesResource stored =
                bed.custom(ValkeyKind.NODE).withName(member.name().value()).get();
        assertThat(stored.<Integer>get("status", "utilization", "memoryUsedBytes"))
                .isEqualTo(42);
        assertThat(cluster.node(member).status()).isEqualTo(leaving);
    }

    @Test
    void aValkeyNodeNeverNamesAnotherPodThanItsFirst() throws Exception {
        TestCluster cluster = bed.cluster(port, "bound");
        CreateMember member = cluster.member("00001");
        cluster.run(member);
        String uid = cluster.node(member).uid();
        NodeRecord.Status bound = active(Optional.of(cluster.pod(member).uid()));
        cluster.run(new WriteRecordStatus(member.name(), uid, bound));

        for (Optional<String> seen : List.of(Optional.of("an-earlier-uid"), Optional.<String>empty())) {
            assertThat(cluster.run(new WriteRecordStatus(member.name(), uid, active(seen))))
                    .isEqualTo(new AlreadyDone());
        }

        assertThat(cluster.node(member).status()).isEqualTo(bound);
    }

    private static NodeRecord.Status active(Optional<String> podUid) {
        return new NodeRecord.Status(Lifecycle.ACTIVE, Optional.empty(), podUid, Optional.empty(), Optional.empty());
    }

    @Test
    void deletesReachOnlyTheObjectThatWasMeant() throws Exception {
        TestCluster cluster = bed.cluster(port, "deletes");
        CreateMember member = cluster.member("00001");
        cluster.run(member);
        String podUid = cluster.pod(member).uid();
        String recordUid = cluster.node(member).uid();

        assertThat(cluster.run(new DeletePod(member.name(), "an-earlier-uid", "1", 0)))
                .isEqualTo(new AlreadyDone());
        assertThat(cluster.run(new DeletePod(member.name(), podUid, "1", 0)))
                .as("it has changed since")
                .isEqualTo(new AlreadyDone());
        assertThat(cluster.view().pods()).containsKey(member.name());
        bed.deletePod(cluster, member);
        assertThat(cluster.view().pods()).isEmpty();
        assertThat(cluster.run(new DeletePod(member.name(), podUid, "1", 0))).isEqualTo(new AlreadyDone());
        assertThat(cluster.run(new DeleteRecord(member.name(), recordUid))).isEqualTo(new Applied());
        assertThat(cluster.view().records()).isEmpty();
        assertThat(cluster.run(new DeleteRecord(member.name(), recordUid))).isEqualTo(new AlreadyDone());
        Thread.sleep(500);
        assertThat(cluster.view().pods()).isEmpty();
        assertThat(cluster.view().records()).isEmpty();
    }

    @Test
    void aMemberThatLostItsPodIsNotGivenAnother() throws Exception {
        TestCluster cluster = bed.cluster(port, "lost");
        CreateMember member = cluster.member("00001");
        cluster.run(member);
        PodView pod = cluster.pod(member);
        NodeRecord record = cluster.node(member);
        cluster.run(new WriteRecordStatus(member.name(), record.uid(), active(Optional.of(pod.uid()))));
        assertThat(cluster.run(member)).isEqualTo(new AlreadyDone());

        bed.deletePod(cluster, member);

        assertThat(cluster.run(member))
                .isEqualTo(
                        new Rejected("ValkeyNode lost-00001 has had its pod; a lost pod is replaced under a new name"));
        assertThat(cluster.view().pods()).isEmpty();
    }

    @Test
    void aRunningPodIsResizedOnceAndOnlyAsItWasSeen() throws Exception {
        TestCluster cluster = bed.cluster(port, "sizes");
        CreateMember member = cluster.member("00001");
        cluster.run(new CreateCredentials());
        cluster.run(new ApplyServerConfig("port 6379\n"));
        cluster.run(new ApplyAclFile(ACCESS));
        cluster.run(member);
        TestCluster.eventually(
                "the kubelet tells the pod's size",
                () -> cluster.sizing(member).filter(PodView.Sizing::settled).isPresent());
        PodView before = cluster.pod(member);
        Limits more = new Limits(250, 96L << 20);

        TestCluster.eventually(
                "the pod is resized as it was seen",
                () -> cluster.resize(new ResizePod(cluster.pod(member), "250m", "96Mi"))
                        .equals(new Applied()));
        assertThat(cluster.resize(new ResizePod(before, "250m", "128Mi")))
                .as("the pod has changed since it was seen")
                .isEqualTo(new AlreadyDone());
        TestCluster.eventually(
                "the new size is in force",
                () -> cluster.sizing(member).equals(Optional.of(new PodView.Sizing(more, more, Optional.empty()))));
        assertThat(cluster.resize(new ResizePod(cluster.pod(member), "250m", "96Mi")))
                .isEqualTo(new AlreadyDone());
        assertThat(cluster.pod(member).uid()).isEqualTo(before.uid());

        ActionResult tooLarge = cluster.resize(new ResizePod(cluster.pod(member), "250m", "64Ti"));
        if (LocalCluster.minorVersion(bed.admin()) >= 36) {
            assertThat(tooLarge)
                    .isInstanceOfSatisfying(
                            Rejected.class,
                            refusal -> assertThat(refusal.reason()).contains("enough allocatable resources: memory"));
            assertThat(cluster.sizing(member)).contains(new PodView.Sizing(more, more, Optional.empty()));
        } else {
            // Older API servers take any size, and the kubelet refuses it.
            assertThat(tooLarge).isEqualTo(new Applied());
            TestCluster.eventually(
                    "the kubelet refuses",
                    () -> cluster.sizing(member).toString().contains("enough capacity: memory"));
            assertThat(cluster.sizing(member).orElseThrow().inForce()).isEqualTo(more);
        }

        PodView last = cluster.pod(member);
        bed.deletePod(cluster, member);
        assertThat(cluster.resize(new ResizePod(last, "250m", "96Mi")))
                .isInstanceOfSatisfying(
                        Rejected.class, refusal -> assertThat(refusal.reason()).contains("not found"));
    }
}
