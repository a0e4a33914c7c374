package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Whose data a backup holds, and in which state that data was. The backup's manifest keeps it, because after a disaster only the store is left.
 *
 * @param clusterUid of the ValkeyCluster
 * @param formedAt when that cluster began to hold data
 * @param continues the UIDs of the earlier clusters of its name whose data it has
 * @param restoredFrom the backup in the same folder from which its data was last restored
 * @param afterLoss true if the cluster had the condition {@code DataLost}
 * @param goesBackTo for an undo backup, the backup that was about to replace its data
 */
public record Provenance(
        String clusterUid,
        Instant formedAt,
        List<String> continues,
        Optional<String> restoredFrom,
        boolean afterLoss,
        Optional<String> goesBackTo) {

    /** Copies the list. */
    public Provenance {
        continues = List.copyOf(continues);
    }

    /** Returns its fields in JSON, which are the same in a mover's task and in a backup's manifest. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("clusterUID", clusterUid);
        fields.put("formedAt", formedAt.toString());
        fields.put("afterLoss", afterLoss);
        fields.put("continues", continues);
        restoredFrom.ifPresent(name -> fields.put("restoredFrom", name));
        goesBackTo.ifPresent(name -> fields.put("goesBackTo", name));
        return fields;
    }
}
