package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.mover.task.Refusal;

/** A server has rejected a command for what it is or holds, and would do so again. */
public final class CommandRefused extends Refusal {
    CommandRefused(String message) {
        super(message);
    }
}
