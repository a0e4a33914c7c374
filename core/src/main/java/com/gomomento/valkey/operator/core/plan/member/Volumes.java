package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.UnusedTime;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The volumes of a cluster, and which member uses each. */
public final class Volumes {

    private final VolumeView view;
    private final SortedMap<String, VolumeReader> readers;
    private final List<Volume> all = new ArrayList<>();
    private final List<Volume> own = new ArrayList<>();
    private final List<Volume> left = new ArrayList<>();
    private final Map<String, Member> users = new HashMap<>();
    private final Map<NodeName, Volume> byMember = new HashMap<>();

    Volumes(String clusterUid, KubernetesView kubernetes, SortedMap<NodeName, Member> members) {
        view = kubernetes.volumes();
        readers = new TreeMap<>(view.readers());
        readers.keySet().removeIf(VolumeReader::isTrial);
        if (view.volumes().isEmpty()) {
            return;
        }
        Map<String, Volume> byNotedMember = new HashMap<>();
        for (Volume volume : view.volumes().values()) {
            if (VolumeNotes.text(volume, VolumeNotes.CLUSTER).equals(clusterUid)) {
                all.add(volume);
                if (!VolumeNotes.has(volume, UnusedTime.ANNOTATION)
                        || Finding.of(volume).isEmpty()) {
                    own.add(volume);
                }
                byNotedMember.put(VolumeNotes.text(volume, VolumeNotes.MEMBER), volume);
            } else if (volume.owner().isEmpty()
                    && !volume.terminating()
                    && (volume.bound() || VolumeNotes.has(volume, VolumeNotes.POSITION))) {
                // A claim that is restored from a snapshot may stay unbound until a pod uses it.
                left.add(volume);
            }
        }
        for (Member member : members.values()) {
            // A member without a pod is about to get one, or its server may have outlived it.
            Optional<Volume> volume = kubernetes.pods().containsKey(member.name())
                    ? member.pod().flatMap(pod -> pod.volume()).flatMap(this::named)
                    : Optional.ofNullable(byNotedMember.get(member.name().value()));
            volume.ifPresent(its -> {
                byMember.put(member.name(), its);
                if (!member.ended()) {
                    users.merge(its.name(), member, (one, other) -> one.lost() ? other : one);
                }
            });
        }
    }

    /** Returns the volumes that this cluster has made or taken over, by name. */
    public List<Volume> all() {
        return all;
    }

    /** Returns {@link #all} but the volumes that only wait for their time. Other volumes have newer data, so no decision rests on those. */
    public List<Volume> own() {
        return own;
    }

    /** Returns the volumes that a deleted cluster of the same name has left, by name. */
    public List<Volume> left() {
        return left;
    }

    /** True if the shard has PersistentVolumeClaims. The pods can't tell that, because they may be gone. */
    public boolean existFor(ShardId shard) {
        return own.stream().anyMatch(volume -> volume.shard().equals(shard));
    }

    /** Returns the volume that a member uses or has used. */
    public Optional<Volume> of(Member member) {
        return Optional.ofNullable(byMember.get(member.name()));
    }

    /** Returns the volume of this name, if it exists. */
    public Optional<Volume> named(String name) {
        return Optional.ofNullable(view.volumes().get(name));
    }

    /** Returns the member whose server may run on a volume, now or soon. */
    public Optional<Member> user(Volume volume) {
        return Optional.ofNullable(users.get(volume.name()));
    }

    /** Returns the pods that read volumes, by the name of the volume. */
    public SortedMap<String, VolumeReader> readers() {
        return readers;
    }

    /** Returns the pods that try the readers' image. They are none of the {@link #readers}. */
    public List<VolumeReader> trials() {
        return view.readers().values().stream()
                .filter(reader -> VolumeReader.isTrial(reader.volume()))
                .toList();
    }

    /** True if the cluster has taken over the volumes of a deleted one. Then it has had data from its first moment. */
    public boolean areInherited() {
        return all.stream().anyMatch(volume -> VolumeNotes.has(volume, VolumeNotes.LEFT_BY));
    }

    /** Returns the slots whose data the operator has seen on a volume. */
    public SlotSet notedSlots() {
        return SlotSet.union(own.stream()
                .filter(volume -> VolumeNotes.has(volume, VolumeNotes.COMPLETE))
                .flatMap(volume -> VolumeNotes.position(volume).stream())
                .map(Position::slots)
                .toList());
    }

    /** Returns the highest epoch that is noted on a volume; 0 if none is. A new primary needs a higher one, or an old volume would outrank its own. */
    public long highestEpoch() {
        return all.stream()
                .flatMap(volume -> VolumeNotes.position(volume).stream())
                .mapToLong(Position::epoch)
                .max()
                .orElse(0);
    }
}
