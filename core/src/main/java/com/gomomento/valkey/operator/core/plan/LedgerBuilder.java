package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/** Builds a ledger, beginning with a copy of another one. */
final class LedgerBuilder {

    String cluster;
    Optional<ClusterSpec> lastGood;
    SortedMap<String, Ledger.Refusal> refusals;
    SortedMap<String, Instant> pending;
    SortedMap<NodeName, Ledger.End> endings;
    SortedMap<NodeName, Instant> silentSince;
    SortedMap<NodeName, Instant> hungSince;
    SortedMap<NodeName, Instant> unreachedSince;
    SortedMap<NodeId, Instant> missedSince;
    SortedMap<ShardId, Ledger.Crashes> crashes;
    Optional<Instant> unsettledSince;
    Optional<Ledger.Moving> moving;
    SortedMap<String, Ledger.Setback> setbacks;
    SortedMap<NodeName, Ledger.DirectivesAnswer> directives;
    Optional<Ledger.Doubt> doubt;
    Optional<Ledger.Disowned> disowned;
    Instant wordedAt;
    SortedMap<String, String> said;
    Instant nextHeartbeat;
    SortedMap<NodeName, MemoryUse> memory;
    SortedMap<NodeName, Ledger.Writes> writes;
    SlotSet givenUp;
    AccessLedger access;
    LedgerDetails details;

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

    Ledger ledger() {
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
