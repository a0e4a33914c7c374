package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.mover.task.Refusal;

/** A server has rejected a command for what it is or holds, and would do so again. */
public final class CommandRefused extends Refusal {

    private final String command;
    private final String reply;

    CommandRefused(String message, String command, String reply) {
        super(message);
        this.command = command;
        this.reply = reply;
    }

    /** Returns the command's name. */
    public String command() {
        return command;
    }

    /** Returns the server's error, without its minus sign. */
    public String reply() {
        return reply;
    }
}
