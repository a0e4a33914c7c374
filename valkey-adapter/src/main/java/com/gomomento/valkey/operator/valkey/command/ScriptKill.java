package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.List;

/** Ends the script or the function that blocks a server. Each of the two commands answers {@code BUSY} if the other one is needed. */
public final class ScriptKill {

    private static final List<List<String>> COMMANDS = List.of(List.of("SCRIPT", "KILL"), List.of("FUNCTION", "KILL"));

    private ScriptKill() {}

    /** See {@link com.gomomento.valkey.operator.core.port.ValkeyPort#killScript}. */
    public static ActionResult run(Connections connections, Target server) {
        try {
            return result(connections.ask(server, COMMANDS));
        } catch (NoAnswer e) {
            return new ActionResult.Unknown(e.sentence());
        }
    }

    static ActionResult result(List<Reply> replies) {
        if (!replies.stream().allMatch(Reply.Refusal.class::isInstance)) {
            return new ActionResult.Applied();
        }
        // A server that was blocked since before an upgrade of the operator has not got the right to these commands.
        return replies.stream()
                .map(Reply.Refusal.class::cast)
                .filter(refusal -> refusal.hasCode("UNKILLABLE") || refusal.hasCode("NOPERM"))
                .<ActionResult>map(refusal -> new ActionResult.Rejected(refusal.words()))
                .findFirst()
                .orElseGet(ActionResult.AlreadyDone::new);
    }
}
