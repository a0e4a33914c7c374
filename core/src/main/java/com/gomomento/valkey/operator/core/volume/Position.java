package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;

/**
 * The role, epoch and slots that a server had in its shard. An append-only file has no replication offset, so this is what tells which volume is the
 * newest.
 *
 * @param id the server's node id
 * @param role its role
 * @param epoch the config epoch of the primary that it was or followed. In a standalone cluster it is that primary's term.
 * @param slots the slots of that primary
 */
public record Position(NodeId id, Role role, long epoch, SlotSet slots) {

    KeyValueText.Writer write(KeyValueText.Writer words) {
        return words.put("id", id).put("role", role).put("epoch", epoch).put("slots", slots);
    }

    static Position read(KeyValueText words) {
        return new Position(
                new NodeId(words.text("id")),
                Role.valueOf(words.text("role")),
                words.number("epoch"),
                words.slots("slots"));
    }
}
