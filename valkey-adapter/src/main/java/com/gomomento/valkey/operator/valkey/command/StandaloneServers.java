package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.read.StandaloneReader;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and changes servers that run with {@code cluster-enabled no}. */
public record StandaloneServers(Connections connections, FanOut fanOut, Limits limits) implements StandalonePort {

    @Override
    public SortedMap<NodeName, StandaloneReport> observe(List<Target> targets) {
        List<StandaloneReport> reports = fanOut.all(
                targets,
                limits.longestObservation(),
                this::observe,
                (_, failure) -> new StandaloneReport.Silence(NoAnswer.withoutResult(failure)));
        SortedMap<NodeName, StandaloneReport> byName = new TreeMap<>();
        for (int i = 0; i < targets.size(); i++) {
            byName.put(targets.get(i).name(), reports.get(i));
        }
        return byName;
    }

    private StandaloneReport observe(Target target) {
        try {
            return StandaloneReader.read(
                    connections.ask(target, StandaloneReader.questions(target.directives())), target.directives());
        } catch (NoAnswer e) {
            return new StandaloneReport.Silence(e.report());
        }
    }

    @Override
    public Session open(Target server) {
        return new StandaloneSession(connections.sockets(), server, limits);
    }
}
