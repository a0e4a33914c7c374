package com.gomomento.valkey.operator.core.model;

/**
 * CPU and memory of one member. Requests and limits are equal, unless the CPU has only a request.
 *
 * @param cpu Kubernetes quantity, unchanged from the spec, or {@link #NONE}
 * @param memory Kubernetes quantity, unchanged from the spec, or {@link #NONE}
 * @param memoryBytes the same amount of memory in bytes, 1 or more; 0 for {@link #NONE}
 * @param dataPercent how much of the memory is for data if the user does not set {@code maxmemory}, 1 to 100
 * @param cpuRequest Kubernetes quantity. It equals {@code cpu}, unless that is {@link #NONE}.
 */
public record Resources(String cpu, String memory, long memoryBytes, int dataPercent, String cpuRequest) {

    /**
     * The rest is for buffers, and for the pages that change while the server is copied: a full server must answer with an error instead
     * of being killed by the kernel. Measured: with this share it survives a copy under usual writes even with a tenth of a CPU.
     */
    public static final int DATA_PERCENT = 70;

    /** No request and no limit. Kubernetes reads this quantity so, too. */
    public static final String NONE = "0";

    private static final String REQUEST_ONLY = "request:";

    /** Creates resources whose requests equal their limits. */
    public Resources(String cpu, String memory, long memoryBytes, int dataPercent) {
        this(cpu, memory, memoryBytes, dataPercent, cpu);
    }

    /** Creates the resources of a server that uses the default share of its memory for data. */
    public Resources(String cpu, String memory, long memoryBytes) {
        this(cpu, memory, memoryBytes, DATA_PERCENT);
    }

    /** Refuses blank quantities and memory below one byte. */
    public Resources {
        Check.notBlank("cpu", cpu);
        Check.notBlank("memory", memory);
        Check.that(cpu.equals(NONE) || cpu.equals(cpuRequest), "the request for CPU differs from its limit");
        Check.atLeast("memory in bytes", memory.equals(NONE) ? 0 : 1, memoryBytes);
        if (dataPercent < 1 || dataPercent > 100) {
            throw new IllegalArgumentException("share for data is " + dataPercent + ", allowed is 1 to 100");
        }
    }

    /** Returns a copy with another share of the memory for data. */
    public Resources withDataPercent(int percent) {
        return new Resources(cpu, memory, memoryBytes, percent, cpuRequest);
    }

    /** Returns a copy whose CPU is only a request. */
    public Resources withoutCpuLimit() {
        return new Resources(NONE, memory, memoryBytes, dataPercent, cpuRequest);
    }

    /** Returns the CPU as one word for annotations and the status, such as {@code 500m} or {@code request:500m}. */
    public String cpuNote() {
        return cpu.equals(cpuRequest) ? cpu : REQUEST_ONLY + cpuRequest;
    }

    /** True if a text begins with the {@link #cpuNote} of a request without a limit. */
    public static boolean isRequestOnly(String note) {
        return note.startsWith(REQUEST_ONLY);
    }

    /** Creates resources from a {@link #cpuNote}. */
    public static Resources noted(String cpuNote, String memory, long memoryBytes, int dataPercent) {
        return isRequestOnly(cpuNote)
                ? new Resources(NONE, memory, memoryBytes, dataPercent, cpuNote.substring(REQUEST_ONLY.length()))
                : new Resources(cpuNote, memory, memoryBytes, dataPercent);
    }

    /** True if memory has a limit. */
    public boolean limitsMemory() {
        return !memory.equals(NONE);
    }

    /** True if the operator resizes such a pod in place. A resize must keep a pod's class of service, so the pod must ask for CPU and memory. */
    public boolean isResizable() {
        return limitsMemory() && !cpuRequest.equals(NONE);
    }

    /** True if a pod with these resources can get the {@code other} ones in place. A request for CPU changes only together with its limit. */
    public boolean resizesTo(Resources other) {
        return (limitsBoth() && other.limitsBoth())
                || (isResizable() && other.isResizable() && cpuNote().equals(other.cpuNote()));
    }

    /** True if both have a limit. */
    public boolean limitsBoth() {
        return limitsMemory() && !cpu.equals(NONE);
    }
}
