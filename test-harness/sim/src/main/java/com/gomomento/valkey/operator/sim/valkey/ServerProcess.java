package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The part of a server that needs no other server: a process with an address, a version and a configuration. */
public abstract sealed class ServerProcess permits AdministeredServer {

    private final String ip;
    private final String hostname;
    private final ServerVersion release;
    private final LongSupplier clock;
    private final long startedAt;

    private Configuration configuration = new Configuration(new TreeMap<>());
    private final Acl acl = new Acl();
    private final RudeClient rudeClient;
    private boolean ended;
    private boolean frozen;
    private long stoppedAt = Peer.NEVER;
    private long wokeAt = Peer.NEVER;

    /** {@code clock} returns ms of virtual time. */
    ServerProcess(String ip, String hostname, ServerVersion release, LongSupplier clock) {
        this.ip = ip;
        this.hostname = hostname;
        this.release = release;
        this.clock = clock;
        this.rudeClient = new RudeClient(this, clock);
        this.startedAt = clock.getAsLong();
    }

    /** Returns the address of the server. */
    public String ip() {
        return ip;
    }

    /** Returns the host name that the server announces, or an empty text if there is none. */
    public String hostname() {
        return hostname;
    }

    /** Returns the version of the server. */
    public ServerVersion release() {
        return release;
    }

    /** True if the process runs and is not frozen. */
    public boolean answers() {
        return !ended && !frozen;
    }

    /** True if the process has ended. */
    public boolean hasEnded() {
        return ended;
    }

    /** True if the process answered within the last {@code millis}. */
    public boolean answeredWithin(long millis) {
        return answers() || clock.getAsLong() - stoppedAt <= millis;
    }

    /** True if the process is frozen. */
    public boolean isFrozen() {
        return frozen;
    }

    /** True if the process answers and was never frozen in the last {@code millis}. */
    public boolean awakeFor(long millis) {
        return answers() && clock.getAsLong() - wokeAt > millis;
    }

    /** True if the process has started in the last {@code millis}. */
    public boolean startedWithin(long millis) {
        return clock.getAsLong() - startedAt <= millis;
    }

    // Configuration

    /** Sets the directives that the server starts with, by name. */
    public void configure(SortedMap<String, String> directives) {
        configuration = new Configuration(directives);
    }

    /** Returns the current directives, by name. */
    public SortedMap<String, String> directives() {
        return configuration.values();
    }

    /** Returns how many bytes the server uses for data at most, or 0 if it has no limit. */
    long maxmemory() {
        return configuration.maxmemory();
    }

    /** Returns how long new replicas wait for their copy. */
    long copyDelayMillis() {
        return configuration.copyDelayMillis();
    }

    /** True if a full server evicts keys to make room. Otherwise it refuses writes. */
    boolean evicts() {
        return configuration.evicts();
    }

    /** {@code CONFIG SET}: applies all changes or none. */
    public Reply configSet(SortedMap<String, String> changes) {
        return answers() ? configuration.set(changes) : Reply.SILENCE;
    }

    /** Returns what a rude client does to it. */
    public RudeClient rudeClient() {
        return rudeClient;
    }

    /** Returns its users. */
    public Acl acl() {
        return acl;
    }

    /** True if the operator can log in with this password. */
    public boolean admits(SecretText password) {
        return acl.admitsOperator(password);
    }

    // The life of the process

    void end() {
        stop();
        ended = true;
    }

    void freeze(boolean still) {
        stop();
        frozen = still;
        wokeAt = clock.getAsLong();
    }

    private void stop() {
        if (answers()) {
            stoppedAt = clock.getAsLong();
        }
    }

    /** Returns the modules that it has loaded. They have neither commands nor data here. */
    public LoadedModules modules() {
        return configuration.modules();
    }
}
