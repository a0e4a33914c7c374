package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Builds a {@link Ledger} from a copy of another. A simulation can so begin with what an operator has seen earlier. Each method sets the
 * component of its name. Not shared between threads.
 */
public final class LedgerBuilder {

    String cluster = "";
    Optional<ClusterSpec> lastGood = Optional.empty();
    SortedMap<String, Ledger.Refusal> refusals = Collections.emptySortedMap();
    SortedMap<String, Instant> pending = Collections.emptySortedMap();
    SortedMap<NodeName, Ledger.End> endings = Collections.emptySortedMap();
    SortedMap<NodeName, Instant> silentSince = Collections.emptySortedMap();
    SortedMap<NodeName, Instant> hungSince = Collections.emptySortedMap();
    SortedMap<NodeName, Instant> unreachedSince = Collections.emptySortedMap();
    SortedMap<NodeId, Instant> missedSince = Collections.emptySortedMap();
    SortedMap<ShardId, Ledger.Crashes> crashes = Collections.emptySortedMap();
    Optional<Instant> unsettledSince = Optional.empty();
    Optional<Ledger.Moving> moving = Optional.empty();
    SortedMap<String, Ledger.Setback> setbacks = Collections.emptySortedMap();
    SortedMap<NodeName, Ledger.DirectivesAnswer> directives = Collections.emptySortedMap();
    Optional<Ledger.Doubt> doubt = Optional.empty();
    Optional<Ledger.Disowned> disowned = Optional.empty();
    Instant wordedAt = Instant.EPOCH;
    SortedMap<String, String> said = Collections.emptySortedMap();
    Instant nextHeartbeat = Instant.EPOCH;
    SortedMap<NodeName, MemoryUse> memory = Collections.emptySortedMap();
    SortedMap<NodeName, Ledger.Writes> writes = Collections.emptySortedMap();
    SlotSet givenUp = SlotSet.EMPTY;
    AccessLedger access = AccessLedger.EMPTY;
    LedgerDetails details = LedgerDetails.NONE;

    LedgerBuilder() {}

    LedgerBuilder(Ledger from) {
        this.cluster = from.cluster();
        this.lastGood = from.lastGood();
        this.refusals = from.refusals();
        this.pending = from.pending();
        this.endings = from.endings();
        this.silentSince = from.silentSince();
        this.hungSince = from.hungSince();
        this.unreachedSince = from.unreachedSince();
        this.missedSince = from.missedSince();
        this.crashes = from.crashes();
        this.unsettledSince = from.unsettledSince();
        this.moving = from.moving();
        this.setbacks = from.setbacks();
        this.directives = from.directives();
        this.doubt = from.doubt();
        this.disowned = from.disowned();
        this.wordedAt = from.wordedAt();
        this.said = from.said();
        this.nextHeartbeat = from.nextHeartbeat();
        this.memory = from.memory();
        this.writes = from.writes();
        this.givenUp = from.givenUp();
        this.access = from.access();
        this.details = from.details();
    }

    public LedgerBuilder endings(SortedMap<NodeName, Ledger.End> value) {
        endings = value;
        return this;
    }

    public LedgerBuilder silentSince(SortedMap<NodeName, Instant> value) {
        silentSince = value;
        return this;
    }

    public LedgerBuilder hungSince(SortedMap<NodeName, Instant> value) {
        hungSince = value;
        return this;
    }

    public LedgerBuilder missedSince(SortedMap<NodeId, Instant> value) {
        missedSince = value;
        return this;
    }

    public LedgerBuilder disowned(Optional<Ledger.Disowned> value) {
        disowned = value;
        return this;
    }

    public Ledger build() {
        return new Ledger(
                cluster,
                lastGood,
                refusals,
                pending,
                endings,
                silentSince,
                hungSince,
                unreachedSince,
                missedSince,
                crashes,
                unsettledSince,
                moving,
                setbacks,
                directives,
                doubt,
                disowned,
                wordedAt,
                said,
                nextHeartbeat,
                memory,
                writes,
                givenUp,
                access,
                details);
    }
}
