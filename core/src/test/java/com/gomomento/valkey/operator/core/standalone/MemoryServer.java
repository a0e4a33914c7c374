package com.gomomento.valkey.operator.core.standalone;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A standalone server in memory. It starts empty, as a replica of a closed port, and does what a connection tells it. */
public final class MemoryServer implements StandalonePort.Session {
    private static final String FIRST_STREAM = "a".repeat(40);
    private static final String COPIED_STREAM = "b".repeat(40);

    /** Its pod and its ValkeyNode. */
    public final SceneNode node;

    /** The names of the commands that it has received, in their order. */
    public final List<String> commands = new ArrayList<>();

    /** The results of the commands that it does not carry out, by name. */
    public final Map<String, ActionResult> failures = new HashMap<>();

    public final SortedMap<String, String> directives = new TreeMap<>();
    public String note = "";
    public Optional<NodeReport.ReplicaLink> link = neverUp("127.0.0.1");
    public long offset;
    public Set<String> replicas = Set.of();
    public boolean paused;
    public boolean stopping;
    public boolean stopped;
    public int connections;

    /** The address and port of the last command to follow a primary. */
    public String source = "";

    /** Runs just before the server is asked on a connection. */
    public Runnable beforeLook = () -> {};

    private String stream = FIRST_STREAM;

    MemoryServer(SceneNode node) {
        this.node = node;
    }

    public NodeName name() {
        return node.name;
    }

    public NodeId id() {
        return node.id;
    }

    /** Returns the term with this number that has this server as its primary. */
    public Term term(long number) {
        return new Term(number, node.id);
    }

    /** The server was promoted. */
    public MemoryServer leads(long term) {
        note = new Note.Leads(term).text();
        link = Optional.empty();
        return this;
    }

    /** The server is in sync with a primary. */
    public MemoryServer follows(MemoryServer primary, long term) {
        toldToFollow(primary, term, 0).linkedTo(primary);
        stream = COPIED_STREAM;
        return this;
    }

    /** The server has not reached the primary that it was told to follow. Its data is from the term {@code earlier}; 0 for no data. */
    public MemoryServer toldToFollow(MemoryServer primary, long term, long earlier) {
        note = new Note.Follows(primary.term(term), primary.node.ip, stream, earlier).text();
        link = neverUp(primary.node.ip);
        return earlier == 0 ? this : losesLink();
    }

    /** The server receives changes from this server, whatever its note says. */
    public MemoryServer linkedTo(MemoryServer primary) {
        link = Optional.of(new NodeReport.ReplicaLink(true, false, OptionalLong.empty(), primary.node.ip));
        return this;
    }

    /** The link to its primary has been down for a second. The server keeps its data. */
    public MemoryServer losesLink() {
        link = link.map(was -> new NodeReport.ReplicaLink(false, false, OptionalLong.of(1), was.primaryHost()));
        return this;
    }

    public MemoryServer at(long bytes) {
        offset = bytes;
        return this;
    }

    /** The server does not answer, and its pod still runs. */
    public MemoryServer silent() {
        node.answers = false;
        return this;
    }

    /** The kubelet has confirmed that the server has ended. */
    public MemoryServer ended() {
        node.phase = PodView.Phase.FAILED;
        return silent();
    }

    public StandaloneReport report() {
        return node.answers && !stopped
                ? answer()
                : new StandaloneReport.Silence(
                        new NodeReport.Unreachable(NodeReport.Unreachable.Reason.TIMEOUT, "no answer"));
    }

    public StandaloneReport.Answer answer() {
        return new StandaloneReport.Answer(
                node.id,
                node.version,
                link,
                new ReplicationOffset(offset),
                stream,
                replicas,
                note,
                stopping,
                new NodeReport.MemoryUse(1, 2),
                directives,
                NodeReport.Load.NONE);
    }

    @Override
    public StandaloneReport look() {
        beforeLook.run();
        return report();
    }

    @Override
    public ActionResult lead(String text) {
        return receive("lead", () -> {
            note = text;
            link = Optional.empty();
        });
    }

    @Override
    public ActionResult follow(String ip, int port, String text) {
        return receive("follow", () -> {
            note = text;
            link = neverUp(ip);
            source = ip + ":" + port;
        });
    }

    @Override
    public ActionResult set(SortedMap<String, String> changes) {
        return receive("set", () -> directives.putAll(changes));
    }

    @Override
    public ActionResult pause(Duration limit) {
        return receive("pause", () -> paused = true);
    }

    @Override
    public void resume() {
        commands.add("resume");
        paused = false;
    }

    @Override
    public ActionResult beginShutdown() {
        return receive("beginShutdown", () -> stopping = true);
    }

    @Override
    public boolean awaitEnd() {
        return stopped;
    }

    @Override
    public void shutdownNow() {
        commands.add("shutdownNow");
        stopped = true;
    }

    @Override
    public void close() {
        connections--;
    }

    private ActionResult receive(String command, Runnable effect) {
        commands.add(command);
        ActionResult failure = failures.get(command);
        if (failure != null) {
            return failure;
        }
        effect.run();
        return new ActionResult.Applied();
    }

    private static Optional<NodeReport.ReplicaLink> neverUp(String ip) {
        return Optional.of(new NodeReport.ReplicaLink(false, false, OptionalLong.empty(), ip));
    }
}
