package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.Quoting;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.mover.wire.ServerError;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A command that waits for its reply, with what is needed to judge that reply. */
@SuppressWarnings("ArrayRecordComponent") // never compared
sealed interface SentCommand {

    /** Errors that are about a server's state, and not about the command. */
    Set<String> PASSING = Set.of(
            "MOVED",
            "ASK",
            "TRYAGAIN",
            "CLUSTERDOWN",
            "READONLY",
            "REDIRECT",
            "LOADING",
            "BUSY",
            "MASTERDOWN",
            "MISCONF",
            "NOREPLICAS",
            "NOAUTH",
            "NOPERM",
            "UNBLOCKED");

    /** A {@code RESTORE}, whose key may exist already. */
    record Restore(Entry.Key key) implements SentCommand {}

    /** A command that builds a part of this large key. */
    record Piece(byte[] key) implements SentCommand {}

    /** A command whose reply must hold no error. */
    record Write(byte[] name) implements SentCommand {}

    /** A command whose sender waits, and judges the reply. */
    record Question(CompletableFuture<Reply> reply) implements SentCommand {}

    /** Returns the exception that ends the task after an error reply. */
    default RuntimeException rejectedBy(Primary primary, String line) {
        String code = new ServerError(line).code();
        if (code.equals("OOM")) {
            return primary.tooSmall("ran out of memory");
        }
        String what = switch (this) {
            case Restore(Entry.Key key) -> "the key " + Quoting.quote(key.name());
            case Piece(byte[] key) -> "a piece of the key " + Quoting.quote(key);
            case Write(byte[] name) -> new String(name, StandardCharsets.UTF_8).toUpperCase(Locale.ROOT);
            case Question _ -> "a command";
        };
        String message = "pod " + primary.pod() + " rejected " + what + ": " + Servers.sentence(line);
        if (PASSING.contains(code)) {
            return new Failure(message);
        }
        if (this instanceof Restore(Entry.Key key) && key.value().module().isPresent()) {
            message = what + " has the type "
                    + key.value().module().get()
                    + " of a module, which the servers can't read; use an image that loads this module";
        }
        if (this instanceof Write && line.contains("syntax error")) {
            message += "; the source ran it with an option that the cluster's servers don't have";
        }
        return new CommandRefused(message);
    }
}
