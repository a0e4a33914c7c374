package com.gomomento.valkey.operator.core.observe;

import java.time.Instant;

/**
 * One entry of a server's slow log. It has no key and no argument, because those are the data of users.
 *
 * @param id rises with each entry of one server process
 * @param at when the command has ended, on the server's clock
 * @param name the command in upper case, such as {@code KEYS}
 * @param micros how long the server was busy with it
 * @param client the address and port of the connection
 * @param clientName what the client has set with {@code CLIENT SETNAME}; may be empty
 */
public record SlowCommand(long id, Instant at, String name, long micros, String client, String clientName) {}
