package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The view of one server, which a test bends before it asks a guard. */
abstract class GuardsFixture {

    static final NodeName NAME = new NodeName("cache-00001");
    static final NodeName PEER_NAME = new NodeName("cache-00002");
    static final NodeId ME = id(1);
    static final NodeId PEER = id(2);
    static final NodeId THIRD = id(3);
    static final SlotSet LOW = SlotSet.share(0, 2);
    static final SlotSet HIGH = SlotSet.share(1, 2);
    static final ValkeyAction.Peer MET = new ValkeyAction.Peer(PEER_NAME, PEER, "10.0.0.2");

    static NodeId id(int number) {
        return new NodeId("%040x".formatted(number));
    }

    final ViewLine me = new ViewLine(ME);
    final ViewLine peer = new ViewLine(PEER);
    final ViewLine third = new ViewLine(THIRD);
    final List<ViewLine> lines = new ArrayList<>(List.of(me, peer, third));
    Optional<ReplicaLink> link = Optional.empty();
    boolean clusterOk = true;
    List<SlotMigration> migrations = List.of();

    Reachable report() {
        return report(me, "9.1.2");
    }

    /** What one of them says; all have the same view, which is enough here. */
    Reachable report(ViewLine speaker, String version) {
        SortedMap<NodeId, MemberBelief> view = new TreeMap<>();
        lines.forEach(line -> view.put(line.id, line.belief()));
        return new Reachable(
                speaker.id,
                version,
                speaker.follows.isPresent() ? Role.REPLICA : Role.PRIMARY,
                link,
                new ReplicationOffset(0),
                clusterOk,
                1,
                new Beliefs(view),
                migrations,
                new NodeReport.MemoryUse(0, 0),
                new TreeMap<>());
    }

    void goes(ValkeyAction action) {
        assertThat(Guards.check(action, report())).isEqualTo(new Guards.Go());
    }

    void isDone(ValkeyAction action) {
        assertThat(Guards.check(action, report())).isEqualTo(new Guards.Done());
    }

    void isRefused(ValkeyAction action, String because) {
        assertThat(Guards.check(action, report()))
                .isInstanceOfSatisfying(
                        Guards.No.class, no -> assertThat(no.reason()).contains(because));
    }
}
