package com.gomomento.valkey.operator.core.plan.resources;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.CopyRoom;
import com.gomomento.valkey.operator.core.plan.situation.InPlaceResize;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Brings one running pod to another size, a step in each plan. */
final class MemberSize {

    /** A copy that takes less time needs less memory. */
    private static final long CPU_FOR_COPIES = 1000;

    /** More memory is asked for in eighths of what the pod was made with, so that a changing load does not resize it again and again. */
    private static final int STEPS = 8;

    private final Member member;
    private final PodView pod;
    private final Sizing sizing;
    private final Situation situation;
    private final Draft draft;

    MemberSize(Member member, PodView pod, Sizing sizing, Situation situation, Draft draft) {
        this.member = member;
        this.pod = pod;
        this.sizing = sizing;
        this.situation = situation;
        this.draft = draft;
    }

    /**
     * Gives the server what it may need while it is copied. The pod notes it first. So whoever sees more memory than the spec says knows
     * whether the operator has to take it back.
     *
     * @param made what the pod was made with
     * @return false if the server has enough without it
     */
    boolean makeRoom(Resources made) {
        long noted = CopyRoom.noted(pod);
        if (noted == 0 && CopyRoom.needed(member, situation) <= sizing.asked().memoryBytes()) {
            return false;
        }
        long wanted = CopyRoom.generous(member, situation);
        long step = Math.max(1, made.memoryBytes() / STEPS);
        long memory = Math.max(noted, (wanted + step - 1) / step * step);
        if (memory > noted) {
            noteSize(pod, memory, draft);
        } else if (sizing.asked().memoryBytes() < memory || refusedWithMoreCpu()) {
            resizeForCopy(made, Long.toString(memory));
        }
        return true;
    }

    private boolean refusedWithMoreCpu() {
        return sizing.delay().filter(PodView.Delay::refused).isPresent()
                && sizing.asked().cpuMillis() > sizing.inForce().cpuMillis();
    }

    /** Returns why a pod does not get the memory for a copy that it notes, in Kubernetes' words; empty if nothing is known against it. */
    static Optional<String> refusalOfRoom(PodView pod, Situation situation) {
        Optional<Resources> resources = ServerConfig.resources(pod);
        if (resources.filter(Resources::limitsBoth).isEmpty()
                && (resources.isPresent() || pod.annotations().containsKey(Markers.ADOPTED))) {
            return Optional.of("only pods that this operator made with both cpu and memory are resized");
        }
        return pod.sizing().isEmpty()
                ? Optional.of("this Kubernetes can't resize a running pod")
                : resources.flatMap(
                        made -> InPlaceResize.refusal(pod, made.cpu(), Long.toString(CopyRoom.noted(pod)), situation));
    }

    /** Asks for more CPU as well, unless the machine has none to spare. */
    private void resizeForCopy(Resources made, String memory) {
        long cpu = ServerConfig.limits(made.cpu(), made.memory()).cpuMillis();
        String more = CPU_FOR_COPIES + "m";
        boolean faster = cpu < CPU_FOR_COPIES
                && InPlaceResize.refusal(pod, more, memory, situation).isEmpty();
        String asked = faster ? more : made.cpu();
        if (InPlaceResize.refusal(pod, asked, memory, situation).isEmpty()) {
            draft.act(new ResizePod(pod, asked, memory));
        }
    }

    /** Gives the pod the CPU and memory of the spec. If it is more memory, the server may use it once the container has it. */
    void change(Resources wanted) {
        Limits limits = ServerConfig.limits(wanted.cpu(), wanted.memory());
        ClusterSpec spec = situation.inputs().templates().specOf(pod.shard());
        long maxmemory = ServerConfig.maxmemory(spec);
        long most = member.answer().orElseThrow().memory().maxBytes();
        if (maxmemory < most) {
            draft.waitUntil(member.name() + " has the maxmemory of the spec");
        } else if (!(sizing.settled() && sizing.inForce().equals(limits))) {
            if (CopyRoom.noted(pod) == 0) {
                noteSize(pod, limits.memoryBytes(), draft);
            } else {
                resize(wanted, limits);
            }
        } else if (maxmemory != most && !spec.server().directives().containsKey("maxmemory")) {
            setMaxmemory(member, maxmemory, draft);
        } else {
            note(
                    pod,
                    Map.of(
                            Markers.TEMPLATE,
                            situation.inputs().templates().of(pod.shard()).hex(),
                            Markers.RESOURCES,
                            ServerConfig.resources(spec),
                            Markers.RESIZED_TO,
                            ""),
                    draft);
        }
    }

    /**
     * Takes back what the server had for a copy, and what others have taken from it. More than the spec says stays if others gave it: a
     * person may have saved the server with it.
     */
    void keep(Resources made) {
        Limits limits = ServerConfig.limits(made.cpu(), made.memory());
        Limits asked = sizing.asked();
        boolean ours = CopyRoom.noted(pod) > 0;
        if (asked.equals(limits)) {
            if (ours && sizing.settled()) {
                noteSize(pod, 0, draft);
            }
        } else if (ours
                && InPlaceResize.refusal(pod, made.cpu(), made.memory(), situation)
                        .isPresent()) {
            // Kubernetes 1.33 takes no memory back. The pod keeps it until it is replaced.
            noteSize(pod, 0, draft);
        } else if (ours) {
            resize(made, limits);
        } else {
            boolean less = asked.memoryBytes() < limits.memoryBytes() || asked.cpuMillis() < limits.cpuMillis();
            tellOthers(less);
            if (less) {
                resize(made, limits);
            }
        }
    }

    private void tellOthers(boolean less) {
        Limits asked = sizing.asked();
        draft.tellOnce(
                pod.name().value(),
                asked.toString(),
                less ? Journal.Level.WARN : Journal.Level.DEBUG,
                "operator.controller",
                less
                        ? "pod was resized by somebody else, setting it back"
                        : "pod keeps more CPU or memory than its configuration says",
                "pod",
                pod.name().value(),
                "cpu",
                asked.cpuMillis() + "m",
                "memory",
                Long.toString(asked.memoryBytes()));
    }

    private void resize(Resources wanted, Limits limits) {
        if (sizing.asked().equals(limits)) {
            draft.waitUntil("the kubelet has resized " + pod.name());
        } else if (limits.memoryBytes() < sizing.inForce().memoryBytes()
                && !MemoryFit.fitsInto(member, limits.memoryBytes())) {
            draft.waitUntil(member.name() + " holds less memory");
        } else {
            draft.act(new ResizePod(pod, wanted.cpu(), wanted.memory()));
        }
    }

    /** Lets a server use this many bytes for data. */
    static void setMaxmemory(Member member, long bytes, Draft draft) {
        draft.act(new ValkeyAction.SetDirectives(
                member.name(), member.liveId(), new TreeMap<>(Map.of("maxmemory", Long.toString(bytes)))));
    }

    /** Notes on a pod how much memory the operator asks for; 0 if it has nothing to take back any more. */
    static void noteSize(PodView pod, long bytes, Draft draft) {
        note(pod, Map.of(Markers.RESIZED_TO, bytes == 0 ? "" : Long.toString(bytes)), draft);
    }

    private static void note(PodView pod, Map<String, String> annotations, Draft draft) {
        draft.act(new KubernetesAction.MarkPod(pod.name(), pod.uid(), new TreeMap<>(), new TreeMap<>(annotations)));
    }
}
