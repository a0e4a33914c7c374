package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Undoes the source's {@code rename-command}. Such a name is a secret, so no message may show a name that is not known to be a true one. */
final class CommandNames {
    /** The writes that only some servers have, and those of modules. {@code WriteCommandsIT} holds this list to the servers' own. */
    private static final Pattern KNOWN = Pattern.compile(
            "H(P?EXPIRE(AT)?|PERSIST|SETEX|GETEX|GETDEL)|MSETEX|DELEX|DELIFEQ|INCREX|TRIMSLOTS"
                    + "|X(ACKDEL|DELEX|NACK|CFGSET|IDMPRECORD)|V(ADD|REM|SETATTR)|AR(DEL|DELRANGE|INSERT|MSET|RING|SEEK|SET)|[A-Z_]+\\.[A-Z_]+");

    private final Origin origin;
    private final CommandTable table;
    private final Map<String, byte[]> trueNames = new HashMap<>();

    CommandNames(Origin origin, CommandTable table) {
        this.origin = origin;
        this.table = table;
    }

    /** Returns the command under its true name. */
    Command restore(Command command) {
        if (table.has(command.name()) || KNOWN.matcher(command.name()).matches()) {
            return command;
        }
        return command.with(
                0, trueNames.computeIfAbsent(new String(command.word(0), StandardCharsets.UTF_8), this::ask));
    }

    private byte[] ask(String name) {
        return origin.trueName(name)
                .orElseThrow(() -> new Refusal(
                        "the source ran a command that the cluster's servers don't have, and its name is not shown,"
                                + " because it may be a secret of rename-command; for an import, give the source's user +command;"
                                + " for append-only files, restore an RDB file instead"))
                .getBytes(StandardCharsets.UTF_8);
    }
}
