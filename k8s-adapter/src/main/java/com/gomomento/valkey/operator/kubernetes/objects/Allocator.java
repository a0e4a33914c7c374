package com.gomomento.valkey.operator.kubernetes.objects;

import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.List;

/**
 * Lets a replica load a full sync into the memory that its old data has just left.
 *
 * <p>By default, jemalloc splits no free area that is more than 64 times as large as it needs. The old data leaves only such areas, and they
 * stay resident for 10 s. So a full replica took up to 1.8 times its memory, and the kernel killed it. No directive changes this.
 */
public final class Allocator {

    private static final String OPTIONS = "lg_extent_max_active_fit:64";

    /** Valkey's own jemalloc reads the first name, and that of a Linux distribution reads the second. */
    public static final List<EnvVar> VARIABLES =
            List.of(PodParts.variable("JE_MALLOC_CONF", OPTIONS), PodParts.variable("MALLOC_CONF", OPTIONS));

    private Allocator() {}
}
