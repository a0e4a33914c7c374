package com.gomomento.valkey.operator.core.plan.resources;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Delay;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.SizeNote;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.InPlaceResize;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.ResizeTries;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Brings one running pod to another size, a step in each plan. */
record MemberSize(LiveMember member, PodView pod, Sizing sizing, Situation situation, Draft draft) {

    /** The millicores that a source gets during a full sync. A faster sync needs less memory. */
    private static final long CPU_FOR_COPIES = 1000;

    /** More memory is asked for in eighths of what the pod has of its own, so that a changing load does not resize it again and again. */
    private static final int STEPS = 8;

    /**
     * Gives the server what it may need while it is copied. The pod notes it first. So whoever sees more memory than the spec says knows
     * whether the operator has to take it back.
     *
     * @param made what the pod was made with
     * @param needed the memory in bytes that the copy may take
     * @return false if the server has enough without it
     */
    boolean makeRoom(Resources made, long needed) {
        long noted = FullSyncMemory.noted(pod);
        // A pod that is not of the spec may note the memory of the spec, which the copy does not need.
        if ((noted == 0 || !situation.inputs().hasCurrentTemplate(member))
                && needed <= sizing.asked().memoryBytes()) {
            return noted > 0;
        }
        long wanted = FullSyncMemory.generous(needed, member);
        long step = Math.max(
                1, ShardMemory.limits(member, situation).orElseThrow().own().memoryBytes() / STEPS);
        long memory = Math.max(noted, (wanted + step - 1) / step * step);
        if (memory > noted) {
            noteSize(pod, memory, situation, draft);
        } else if (sizing.asked().memoryBytes() < memory || refusedWithMoreCpu()) {
            resizeForCopy(made, Long.toString(memory));
        }
        return true;
    }

    private boolean refusedWithMoreCpu() {
        return ResizeTries.stuck(pod, situation).isPresent()
                && sizing.asked().cpuMillis() > sizing.inForce().cpuMillis();
    }

    /** Returns why a pod does not get the memory for a copy that it notes, in Kubernetes' words; empty if nothing is known against it. */
    static Optional<String> refusalOfRoom(PodView pod, Situation situation) {
        Optional<Resources> resources = PodRecipe.resources(pod);
        if (resources
                .map(made -> !made.isResizable() && pod.sizing().isEmpty())
                .orElse(pod.annotations().containsKey(Markers.ADOPTED))) {
            return Optional.of(
                    "the operator resizes only pods that it created with both resources.cpu and resources.memory");
        }
        return pod.sizing().isEmpty()
                ? Optional.of("this Kubernetes can't resize a running pod")
                : resources.flatMap(made -> InPlaceResize.refusal(
                        pod, ownCpu(pod, made), Long.toString(FullSyncMemory.noted(pod)), situation));
    }

    /** Asks for more CPU as well, unless the pod has no limit or the Kubernetes node has none to spare. */
    private void resizeForCopy(Resources made, String memory) {
        String own = ownCpu(pod, made);
        long cpu = ServerConfig.limits(own, memory).cpuMillis();
        String more = CPU_FOR_COPIES + "m";
        boolean faster = cpu > 0
                && cpu < CPU_FOR_COPIES
                && InPlaceResize.refusal(pod, more, memory, situation).isEmpty();
        String asked = faster ? more : own;
        if (InPlaceResize.refusal(pod, asked, memory, situation).isEmpty()) {
            draft.act(new ResizePod(pod, asked, memory));
        }
    }

    private static String ownCpu(PodView pod, Resources made) {
        return SizeNote.of(pod)
                .map(note -> note.own().cpuMillis())
                .filter(millis ->
                        millis != ServerConfig.limits(made.cpu(), made.memory()).cpuMillis())
                .map(millis -> millis + "m")
                .orElse(made.cpu());
    }

    /** Gives the pod the CPU and memory of the spec. If it is more memory, the server may use it once the container has it. */
    void change(Resources wanted) {
        Limits limits = ServerConfig.limits(wanted.cpu(), wanted.memory());
        ClusterSpec spec = situation.inputs().templates().specOf(pod.shard());
        long maxmemory = ServerConfig.maxmemory(spec);
        long most = member.report().memory().maxBytes();
        Optional<Member> smaller = maxmemory > most ? smallerReplica(limits) : Optional.empty();
        if (maxmemory < most) {
            draft.waitUntil(member.name() + " has the maxmemory of the spec");
        } else if (!(sizing.settled() && sizing.inForce().equals(limits))) {
            if (FullSyncMemory.noted(pod) == 0) {
                noteSize(pod, limits.memoryBytes(), situation, draft);
            } else {
                resize(member, new ResizePod(pod, wanted.cpu(), wanted.memory()), draft)
                        .ifPresent(this::tellWait);
            }
        } else if (smaller.isPresent()) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    "primary " + member.name() + " uses its new memory",
                    smaller.map(replica -> new WaitsUntil(replica.name() + " has it too")));
        } else if (maxmemory != most
                && !spec.server().directives().containsKey("maxmemory")
                && !ShardMemory.follows(member, situation)) {
            setMaxmemory(member, maxmemory, draft);
        } else {
            PodRecipe recipe = situation.inputs().templates().of(pod.shard());
            note(
                    pod,
                    Map.of(
                            Markers.TEMPLATE,
                            recipe.template().hex(),
                            Markers.RESOURCES,
                            recipe.resourcesNote(),
                            Markers.RESIZED_TO,
                            "",
                            Markers.OWN_SIZE,
                            new SizeNote(limits, 0, false).text(recipe.resourcesNote())),
                    draft);
        }
    }

    /** A replica holds all that its primary has, so the kernel would end it. Where others set the limits, MaxmemoryRule prevents that. */
    private Optional<Member> smallerReplica(Limits limits) {
        // No replica is replaced while slots are open, and their keys may need the room.
        boolean hasOpenSlots = !member.self().openSlots().isEmpty();
        if (!member.ownsSlots() || hasOpenSlots || ShardMemory.follows(member, situation)) {
            return Optional.empty();
        }
        return ShardMemory.running(situation.shardOf(member))
                .filter(mate -> mate.pod()
                        .flatMap(PodLimits::reliable)
                        .filter(has -> has.memoryBytes() > 0 && has.memoryBytes() < limits.memoryBytes())
                        .isPresent())
                .findFirst();
    }

    /** Shows the kubelet's error at once. The kubelet tries again by itself, so the pod is not replaced yet. */
    private void tellWait(WaitsUntil obstacle) {
        String words = sizing.delay().map(Delay::message).orElse("");
        if (!words.isEmpty()) {
            draft.because(
                    Reason.Kind.BLOCKED,
                    "the kubelet could not resize pod " + pod.name() + " yet (" + words
                            + "); if that lasts, the operator replaces the pod");
        } else if (situation.isStuck()) {
            draft.because(Reason.Kind.PROGRESS, "a pod is resized", Optional.of(obstacle));
        } else {
            draft.waitUntil(obstacle);
        }
    }

    /** Asks for a size, unless something has to come first. Returns that. */
    static Optional<WaitsUntil> resize(LiveMember member, ResizePod resize, Draft draft) {
        Sizing sizing = member.pod().flatMap(PodView::sizing).orElseThrow();
        Limits limits = ServerConfig.limits(resize.cpu(), resize.memory());
        if (sizing.asked().equals(limits)) {
            return waitsUntil("the kubelet has resized " + member.name());
        }
        if (limits.memoryBytes() < sizing.inForce().memoryBytes()
                && !MemoryFit.fitsInto(member, limits.memoryBytes())) {
            return waitsUntil(member.name() + " holds less memory");
        }
        draft.act(resize);
        return Optional.empty();
    }

    /** Lets a server use this many bytes for data. */
    static void setMaxmemory(LiveMember member, long bytes, Draft draft) {
        draft.act(new ValkeyAction.SetDirectives(
                member.name(), member.id(), new TreeMap<>(Map.of("maxmemory", Long.toString(bytes)))));
    }

    /** Notes on a pod how much memory the operator asks for, and what the pod has of its own; 0 if there is nothing to take back. */
    static void noteSize(PodView pod, long bytes, Situation situation, Draft draft) {
        Optional<SizeNote> before = SizeNote.of(pod);
        PodLimits.of(pod, InPlaceResize.wanted(pod, situation))
                .map(limits -> new SizeNote(
                        limits.own(),
                        before.map(SizeNote::keptBytes).orElse(0L),
                        before.filter(SizeNote::setBack).isPresent()))
                .ifPresentOrElse(
                        own -> noteSize(pod, bytes, own, draft),
                        () -> note(pod, Map.of(Markers.RESIZED_TO, Long.toString(bytes)), draft));
    }

    static void noteSize(PodView pod, long bytes, SizeNote own, Draft draft) {
        note(
                pod,
                Map.of(
                        Markers.RESIZED_TO,
                        bytes == 0 ? "" : Long.toString(bytes),
                        Markers.OWN_SIZE,
                        own.text(pod.annotations().getOrDefault(Markers.RESOURCES, ""))),
                draft);
    }

    static void note(PodView pod, Map<String, String> annotations, Draft draft) {
        draft.act(new KubernetesAction.MarkPod(pod.name(), pod.uid(), new TreeMap<>(), new TreeMap<>(annotations)));
    }
}
