package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import java.util.Optional;

/** Converts the ValkeyNode and the pod of a member to the types that the core uses. */
final class MemberViews {

    private MemberViews() {}

    static NodeRecord record(Stored stored) {
        Content.Node node = stored.node();
        return new NodeRecord(
                new NodeName(stored.key().name()),
                stored.uid(),
                stored.terminating(),
                node.shard(),
                node.ordinal(),
                node.replaces(),
                node.status());
    }

    static PodView pod(Stored stored, Admission admission) {
        Content.Pod pod = stored.pod();
        Content.PodState state = pod.state();
        return PodView.builder(
                        new NodeName(stored.key().name()),
                        stored.uid(),
                        Long.toString(stored.version()),
                        pod.shard(),
                        state.phase(),
                        stored.createdAt())
                .ready(state.ready())
                .deadline(stored.deadline())
                .machine(state.machine())
                .ip(state.ip())
                .template(Optional.of(pod.template()))
                .image(pod.image())
                .trouble(state.trouble())
                .exit(state.exit())
                .labels(pod.labels())
                .annotations(pod.annotations())
                .sizing(state.inForce().map(limits -> new PodView.Sizing(pod.limits(), limits, state.delay())))
                .limits(Optional.of(pod.limits()))
                .asCreated(admission.isAsCreated(stored))
                .volume(pod.claim())
                .build();
    }
}
