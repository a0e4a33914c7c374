package com.gomomento.valkey.operator.mover.journal;

import java.time.Instant;
import java.util.Optional;

/**
 * Says that lost slots have come back without the data of the journal.
 *
 * @param at by the operator's clock
 * @param lastPoint the time of the last point that has their earlier data; empty if the journal had none
 * @param reached up to which that point has every write
 */
record Loss(Instant at, Optional<Instant> lastPoint, Instant reached) {}
