package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A member whose server has answered in this observation. Code that needs the answer takes this type, so the compiler checks that there is one. */
public final class LiveMember extends Member {

    private final Reachable report;

    /** Rules ask for it all the time, so it is looked up once. */
    private final MemberBelief self;

    LiveMember(NodeRecord record, Optional<PodView> pod, Reachable report) {
        super(record, pod, report, Vitality.LIVE);
        this.report = report;
        this.self = report.self();
    }

    /** Returns those of these members that are live, in the same order. */
    public static List<LiveMember> among(Collection<Member> members) {
        return members.stream().flatMap(member -> member.asLive().stream()).toList();
    }

    /** Returns what the server said. */
    @Override
    public Reachable report() {
        return report;
    }

    /** Returns what the server said of itself. */
    public MemberBelief self() {
        return self;
    }

    /** Returns the node id that the server reports. */
    public NodeId id() {
        return report.id();
    }

    /** False if the server may answer a write before its volume has it. */
    public boolean syncsEachWrite() {
        String always = Storage.Fsync.ALWAYS.directive();
        return !hasVolume()
                || report.directives()
                        .getOrDefault(VolumeDirectives.FSYNC, always)
                        .equals(always);
    }

    /** Returns the member's name, node id and address for commands to its peers. */
    public ValkeyAction.Peer asPeer() {
        return new ValkeyAction.Peer(name(), id(), pod().flatMap(PodView::ip).orElseThrow());
    }
}
