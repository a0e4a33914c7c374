package com.gomomento.valkey.operator.core.reconcile.standalone;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import java.util.List;

/** Leads clients to a server as soon as it has been promoted. They would lose time if that waited for the next plan. */
record PrimaryRoute(KubernetesPort kubernetes, Journal journal, ClusterDeclaration cluster) {
    /** A write finds the EndpointSlice changed at most once, unless another operator is at work too. */
    private static final int ATTEMPTS = 2;

    /** Writes the EndpointSlice unless it names this term or a later one. Returns what is known of it afterwards. */
    ClientObjects leadTo(ClientObject.EndpointSlice primary, ClientObjects known) {
        if (known.slice(ServiceName.PRIMARY).isEmpty()
                && known.service(ServiceName.PRIMARY).isEmpty()) {
            // A Service of that name may belong to somebody else.
            return known;
        }
        ClientObjects objects = known;
        long term = primary.term().orElseThrow().number();
        for (int attempt = 0; attempt < ATTEMPTS && routedTerm(objects) < term; attempt++) {
            ClientAction write = new ClientAction.Write(primary, objects);
            ActionResult result =
                    kubernetes.writeForClients(cluster, List.of(write)).getFirst();
            if (kubernetes.observe(cluster.key()) instanceof KubernetesPort.Present now
                    && now.declaration().uid().equals(cluster.uid())) {
                objects = now.view().clientObjects();
            }
            if (result instanceof ActionResult.Applied) {
                ActionJournal.entry(cluster.key(), write).ifPresent(journal::record);
            }
            if (!(result instanceof ActionResult.AlreadyDone)) {
                // After a failure, the next plan tries again and tells users why.
                break;
            }
        }
        return objects;
    }

    private static long routedTerm(ClientObjects objects) {
        return objects.slice(ServiceName.PRIMARY)
                .flatMap(ClientObject.EndpointSlice::term)
                .map(Term::number)
                .orElse(0L);
    }
}
