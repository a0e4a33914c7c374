package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.Surroundings;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.member.UnwritablePods;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What new pods are made from, and which pods and servers have it already.
 *
 * @param spec the spec that is planned with
 * @param formed whether members may hold data
 * @param downgrades what shards keep because the spec's release is older than theirs and can't read their data
 * @param templates the recipe of each shard
 * @param directives the user's directives: which ones each server runs with, and how it gets to those of the spec
 * @param recipe that of the spec, with the directives that a new pod gets
 * @param accessFile the ACL file that servers start with; empty while its passwords are unknown
 * @param access fingerprint of the ACL file, as pods note it; empty if running servers take users, too
 * @param fingerprint of everything that a new pod is made from, except the ACL file
 * @param surroundings the Kubernetes nodes, some of which may be drained
 * @param restartAt pods from before this time are replaced
 * @param volumes which pods have the volume that the spec asks for
 * @param unwritable the members whose pods take no write, and need a successor for that
 */
public record PodInputs(
        ClusterSpec spec,
        boolean formed,
        SortedMap<ShardId, ServerSpec> downgrades,
        Templates templates,
        RunningDirectives directives,
        PodRecipe recipe,
        Optional<AclFile> accessFile,
        Optional<String> access,
        Fingerprint fingerprint,
        Surroundings surroundings,
        Optional<Instant> restartAt,
        VolumeFit volumes,
        Set<NodeName> unwritable) {

    /** Compares the spec with the existing pods and servers. */
    public static PodInputs of(
            ClusterSpec spec, Optional<AclFile> accessFile, ObservedCluster cluster, ClusterDeclaration declaration) {
        SortedMap<ShardId, ServerSpec> downgrades = Downgrade.keptServers(spec, cluster, declaration);
        Templates templates = new Templates(spec, cluster.formed(), downgrades);
        RunningDirectives directives =
                new RunningDirectives(spec, cluster.formed(), cluster.members().values(), templates, cluster.ledger());
        PodRecipe recipe = PodRecipe.of(spec.withDirectives(directives.forNew()));
        return new PodInputs(
                spec,
                cluster.formed(),
                downgrades,
                templates,
                directives,
                recipe,
                accessFile,
                cluster.access().users().isEmpty()
                        ? accessFile.map(file -> file.fingerprint().hex())
                        : Optional.empty(),
                Fingerprint.of(recipe.template().hex(), recipe.origin().hex(), recipe.directives()),
                cluster.kubernetes().surroundings(),
                declaration.restartAt().filter(cluster.now()::isAfter),
                new VolumeFit(declaration.storage(), cluster),
                cluster.members().values().stream()
                        .filter(member -> UnwritablePods.needsSuccessor(member, cluster.ledger()))
                        .map(Member::name)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** True if a member has the image, resources and placement of the spec. A member without a pod will have them. */
    public boolean hasCurrentTemplate(Member member) {
        return templates.isCurrent(member)
                && member.pod().filter(volumes::waitsInVain).isEmpty();
    }

    private PodRecipe recipeOf(PodView pod) {
        return templates.of(pod.shard());
    }

    /** True if a member's pod has all that the spec asks for, except for CPU and memory, and can get these while it runs. */
    public boolean differsInSizeOnly(Member member) {
        return member.pod()
                .filter(pod -> !recipeOf(pod).isTemplateOf(pod)
                        && pod.sizing().isPresent()
                        && recipeOf(pod).isTemplateAfterResize(pod))
                .isPresent();
    }

    /** Returns a spec whose pods have neither sidecars nor an exporter. The server waits for each of those before it starts. */
    public static ClusterSpec serverAlone(ClusterSpec spec) {
        return spec.withServer(spec.server().withExporter(Optional.empty())).withoutSidecars();
    }

    /** True if the pods of a spec have sidecars. The exporter counts as one. */
    public static boolean hasSidecars(ClusterSpec spec) {
        return !spec.server().sidecars().isEmpty() || spec.server().exporter().isPresent();
    }

    /** True if the spec has sidecars, and a member's pod was made from all current inputs but those. */
    public boolean lacksOnlySidecars(Member member) {
        ClusterSpec wanted = templates.specOf(member.shard());
        return hasSidecars(wanted)
                && member.pod()
                        .filter(pod -> PodRecipe.of(serverAlone(wanted)).isTemplateOf(pod))
                        .filter(pod -> recipeOf(pod).isOriginOf(pod) && !volumes.waitsInVain(pod))
                        .filter(recipe::hasDirectivesOf)
                        .isPresent();
    }

    /** True if a pod was started with the current users. */
    public boolean hasCurrentAccess(PodView pod) {
        return access.map(hex -> hex.equals(pod.annotations().get(Markers.ACCESS)))
                .orElse(true);
    }

    /**
     * True if a pod was made from all current inputs. The version, the spread over zones and the user's annotations count only
     * while the cluster is not formed and the pod does not run.
     */
    public boolean isCurrent(PodView pod) {
        boolean runs = !pod.finished() && pod.trouble().isEmpty();
        return recipeOf(pod).isTemplateOf(pod)
                && (formed || runs || recipeOf(pod).isOriginOf(pod))
                && hasCurrentAccess(pod)
                && !volumes.waitsInVain(pod)
                && (formed || !volumes.needsSuccessor(pod))
                && recipe.hasDirectivesOf(pod);
    }

    /** True if a member runs, or will run, with the image, configuration and placement of the spec, and may stay on its Kubernetes node. */
    public boolean isUpToDate(Member member) {
        return hasCurrentTemplate(member) && directives.reached(member) && !mustLeave(member);
    }

    /**
     * True if a member is replaced whatever it was made from: its Kubernetes node is drained, it needs another volume or other pod options,
     * its exporter can't log in any more, or the user has asked for a restart.
     */
    public boolean mustLeave(Member member) {
        if (member.pod().isEmpty()) {
            return false;
        }
        PodView pod = member.pod().get();
        return notice(member).isPresent()
                || volumes.needsSuccessor(pod)
                || accessFile.filter(file -> StaleExporter.isIn(pod, file)).isPresent()
                || !recipe.hasOptionsOf(pod)
                || restartAt.filter(pod.createdAt()::isBefore).isPresent();
    }

    /** Returns the taint because of which a member has to leave its Kubernetes node. */
    public Optional<Machine.Taint> notice(Member member) {
        return member.pod()
                .flatMap(pod -> surroundings.machineOf(pod).flatMap(machine -> machine.notice(pod.tolerations())));
    }

    /** Returns the Kubernetes nodes that a pod like this one would have to leave, and on which the scheduler would put it all the same. */
    public List<String> traps(PodView like) {
        return surroundings.machines().entrySet().stream()
                .filter(machine -> machine.getValue().notice(like.tolerations()).isPresent()
                        && machine.getValue().admits(like.tolerations()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /**
     * True if a member can go because it holds no data and does not fit the spec. That is so before the first slot is claimed, if
     * the member was made from other inputs or for a shard that is not in the spec.
     */
    public boolean disposable(Member member) {
        if (formed) {
            return false;
        }
        return member.shard().index() >= spec.shards()
                || member.pod().filter(pod -> !isCurrent(pod)).isPresent();
    }
}
