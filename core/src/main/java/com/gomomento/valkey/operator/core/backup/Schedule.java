package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.util.Optional;

/** When backups are due. An implementation must be equal to another one that gives the same times. */
@FunctionalInterface
public interface Schedule {
    /** Returns the first time that is later than {@code instant}; empty if there is none. */
    Optional<Instant> after(Instant instant);
}
