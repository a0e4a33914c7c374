package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.SizeNote;
import java.util.Optional;

/**
 * The limits that a pod really has, beside those that it was made with. A LimitRange, an admission webhook, an autoscaler or a person
 * may have set, raised or lowered them.
 *
 * @param made what the operator asked for when it made the pod
 * @param own what the pod has, without what it borrows for a full sync. An amount of 0 means no limit.
 * @param usersMaxmemory the user's {@code maxmemory}, as the pod notes it
 */
public record PodLimits(Resources made, Limits own, Optional<Long> usersMaxmemory) {

    /** Kubernetes rounds fractions of a byte, and the kernel counts in pages. */
    private static final long ROUNDING = 1 << 16;

    /**
     * Reads a pod's limits. Empty if the pod does not note what it was made with.
     *
     * @param wanted what the spec asks for now
     */
    public static Optional<PodLimits> of(PodView pod, Resources wanted) {
        return PodRecipe.resources(pod).map(made -> new PodLimits(made, own(pod, made, wanted), usersMaxmemory(pod)));
    }

    /** Returns the limits that a server can rely on. A lower memory limit that was asked for may come into force at any moment. */
    public static Optional<Limits> reliable(PodView pod) {
        return pod.sizing()
                .map(sizing -> new Limits(
                        sizing.inForce().cpuMillis(),
                        Math.min(sizing.asked().memoryBytes(), sizing.inForce().memoryBytes())))
                .or(() -> ServerConfig.limits(pod));
    }

    /** Returns the memory in bytes that the operator has asked for since the pod was made, as it notes it; 0 if none. */
    public static long noted(PodView pod) {
        return Optional.ofNullable(pod.annotations().get(Markers.RESIZED_TO))
                .filter(text -> Check.isDigits(text, 18))
                .map(Long::parseLong)
                .orElse(0L);
    }

    private static Limits own(PodView pod, Resources made, Resources wanted) {
        Limits now = reliable(pod).orElseThrow();
        long cpu = pod.sizing().map(Sizing::asked).orElse(now).cpuMillis();
        if (pod.sizing().isEmpty() || !pod.annotations().containsKey(Markers.RESIZED_TO)) {
            return new Limits(cpu, now.memoryBytes());
        }
        Optional<SizeNote> note = SizeNote.of(pod);
        Limits before = note.map(SizeNote::own).orElseGet(() -> ServerConfig.limits(made.cpu(), made.memory()));
        long atMostBefore =
                before.memoryBytes() == 0 ? now.memoryBytes() : Math.min(before.memoryBytes(), now.memoryBytes());
        if (noted(pod) > 0) {
            boolean shrunk = wanted.memoryBytes() < made.memoryBytes() && now.memoryBytes() == wanted.memoryBytes();
            return shrunk ? before : new Limits(before.cpuMillis(), atMostBefore);
        }
        // Earlier releases of the operator did not note that a pod has kept memory that it had borrowed.
        boolean kept = note.map(known -> now.memoryBytes() <= known.keptBytes()).orElse(true);
        return new Limits(cpu, kept ? atMostBefore : now.memoryBytes());
    }

    private static Optional<Long> usersMaxmemory(PodView pod) {
        return Optional.ofNullable(pod.annotations().get(Markers.DIRECTIVES))
                .filter(text -> text.contains("maxmemory "))
                .map(text -> Directives.read(text).values().get("maxmemory"))
                .flatMap(MemorySize::parseBytes)
                .filter(bytes -> bytes > 0);
    }

    /** True if the pod has less memory than it was made with, or a limit that it was made without. */
    public boolean lowered() {
        return own.memoryBytes() > 0 && (!made.limitsMemory() || own.memoryBytes() + ROUNDING < made.memoryBytes());
    }

    /** True if the pod has more memory than it was made with, or has lost its limit. */
    public boolean raised() {
        return made.limitsMemory() && (own.memoryBytes() == 0 || own.memoryBytes() > made.memoryBytes() + ROUNDING);
    }

    /** Returns the resources from which {@code maxmemory} is computed: the real memory limit or, without one, what the user has asked for. */
    public Resources resources() {
        return (lowered() || raised()) && own.memoryBytes() > 0
                ? new Resources(made.cpu(), Long.toString(own.memoryBytes()), own.memoryBytes(), made.dataPercent())
                : made;
    }

    /** Returns how many bytes of data the pod has room for; {@link Long#MAX_VALUE} if nothing limits it. */
    public long maxmemory() {
        return usersMaxmemory.map(this::allowed).orElseGet(() -> MemoryBudget.dataBytes(resources()));
    }

    /** Returns the {@code maxmemory} that the pod would have with the limits that it was made with. */
    public long maxmemoryAsMade() {
        return usersMaxmemory.orElseGet(() -> MemoryBudget.dataBytes(made));
    }

    /** Returns what the server gets of a user's {@code maxmemory}. The user has chosen that value for another limit. */
    public long allowed(long maxmemory) {
        return lowered() ? Math.min(maxmemory, MemoryBudget.safeMaxmemory(own.memoryBytes())) : maxmemory;
    }
}
