package com.gomomento.valkey.operator.valkey;

import com.gomomento.valkey.operator.valkey.wire.GlideLibrary;
import java.util.Optional;

/** What carries the questions and commands of a {@link GlideValkeyPort} (docs/adr/0053-a-choice-of-transport.md). */
public enum Transport {
    /** One plain socket for each server. No native library is loaded. */
    SOCKET,

    /** One Valkey GLIDE client for each server. Held connections, failovers and checks of certificates still use sockets. */
    GLIDE;

    /** Returns why this host can't use the transport. For GLIDE, the first call loads the native library, which may take seconds. */
    public Optional<String> whyUnavailable() {
        return this == GLIDE ? GlideLibrary.fault() : Optional.empty();
    }
}
