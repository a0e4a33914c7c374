package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger.DirectivesAnswer;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.RequiredReplica;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.VolumePort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Runs the actions of one plan, batch by batch. {@link FinalCheck} may drop those that may have become harmful. */
public final class Execution {
    private final Context context;
    private final KubernetesPort kubernetes;
    private final ClusterDeclaration cluster;
    private final Observation observation;
    private final ChangeGate gate;
    private final FinalCheck finalCheck;
    private final EmptyShards emptyShards;
    private final FreshPods freshPods;
    private final SequencedMap<Action, ActionResult> results = new LinkedHashMap<>();

    public Execution(
            Context context,
            KubernetesPort kubernetes,
            ClusterDeclaration cluster,
            Observation observation,
            ChangeGate gate) {
        this.gate = gate;
        this.context = context;
        this.kubernetes = kubernetes;
        this.cluster = cluster;
        this.observation = observation;
        this.finalCheck = new FinalCheck(observation, context.targets(), context.valkey());
        this.freshPods = new FreshPods(kubernetes, cluster);
        this.emptyShards = new EmptyShards(observation, context.targets(), context.valkey());
    }

    /** Runs the plan. The age of its commands counts from {@code plannedAt}. */
    public Results run(Plan plan, Instant plannedAt) {
        List<List<ValkeyAction>> commands = new ArrayList<>();
        List<List<Action>> afterwards = new ArrayList<>();
        boolean failsOver = plan.actions().stream().anyMatch(ValkeyAction.Failover.class::isInstance);
        for (List<Action> batch : plan.batches()) {
            // A mark on a pod passes admission twice, and no failover waits for that.
            Map<Boolean, List<Action>> waits =
                    batch.stream().collect(Collectors.partitioningBy(action -> failsOver && marksPod(action)));
            afterwards.add(waits.getOrDefault(true, List.of()));
            run(waits.getOrDefault(false, List.of()), commands);
        }
        send(commands, plannedAt);
        afterwards.forEach(marks -> run(marks, commands));
        return new Results(results);
    }

    private static boolean marksPod(Action action) {
        return action instanceof KubernetesAction.MarkPod
                || (action instanceof ObjectAction.Mark mark
                        && mark.object().kind().isPod());
    }

    /** Runs a batch of writes, or adds a batch of commands to {@code commands}. */
    private void run(List<Action> batch, List<List<ValkeyAction>> commands) {
        if (!batch.isEmpty()) {
            switch (batch.getFirst()) {
                case KubernetesAction.DeletePod _ -> delete(as(KubernetesAction.DeletePod.class, batch));
                case KubernetesAction _ -> write(as(KubernetesAction.class, batch));
                case ResizePod _ -> collect(batch, kubernetes.resize(cluster, as(ResizePod.class, batch)));
                case ClientAction _ -> writeForClients(as(ClientAction.class, batch));
                case VolumeAction.Delete _ ->
                    as(VolumeAction.Delete.class, batch).forEach(this::delete);
                case VolumeAction _ -> collect(batch, volumes().run(cluster, as(VolumeAction.class, batch)));
                case ObjectAction _ ->
                    collect(batch, kubernetes.objects().orElseThrow().run(cluster, as(ObjectAction.class, batch)));
                case ValkeyAction first
                when RequiredReplica.isLift(first) ->
                    collect(batch, context.valkey().execute(context.targets(), as(ValkeyAction.class, batch)));
                case ValkeyAction _ -> commands.add(as(ValkeyAction.class, batch));
            }
        }
    }

    /** Returns the actions that have no result yet, and no empty batch. */
    private List<List<ValkeyAction>> withoutResults(List<List<ValkeyAction>> batches) {
        return batches.stream()
                .map(batch -> batch.stream()
                        .filter(action -> !results.containsKey(action))
                        .toList())
                .filter(batch -> !batch.isEmpty())
                .toList();
    }

    private static <A> List<A> as(Class<A> kind, List<Action> batch) {
        return batch.stream().map(kind::cast).toList();
    }

    /** Runs writes to Kubernetes. A resize note is cleared only on an unchanged pod, or memory that another operator has just lent would stay. */
    private void write(List<KubernetesAction> batch) {
        List<KubernetesAction> others = new ArrayList<>();
        for (KubernetesAction action : batch) {
            if (action instanceof KubernetesAction.MarkPod mark
                    && "".equals(mark.annotations().get(Markers.RESIZED_TO))) {
                PodView seen =
                        Objects.requireNonNull(observation.kubernetes().pods().get(mark.name()));
                collect(List.of(mark), List.of(kubernetes.markIfUnchanged(cluster, mark, seen.version())));
            } else {
                others.add(action);
            }
        }
        collect(others, kubernetes.execute(cluster, others));
    }

    /** Exposes a Service only on confirmed inputs. A stale spec could reopen it while another operator lets clients in without a password. */
    private void writeForClients(List<ClientAction> batch) {
        List<ClientAction> outdated = batch.stream()
                .filter(action -> exposes(action) && !gate.isOpenOnFreshInputs())
                .toList();
        outdated.forEach(action -> results.put(action, new ActionResult.AlreadyDone()));
        List<ClientAction> writes =
                batch.stream().filter(action -> !outdated.contains(action)).toList();
        collect(writes, kubernetes.writeForClients(cluster, writes));
    }

    private boolean exposes(ClientAction action) {
        return action instanceof ClientAction.Write(ClientObject.Service service, Optional<String> _)
                && service.options().isExposed()
                && observation
                        .kubernetes()
                        .clientObjects()
                        .service(service.name())
                        .filter(there -> there.options().isExposed())
                        .isEmpty();
    }

    /** Deletes one pod after the other, because the final check of the servers goes stale while the API server delays a deletion. */
    private void delete(List<KubernetesAction.DeletePod> deletions) {
        for (KubernetesAction.DeletePod deletion : deletions) {
            ActionResult outcome = emptyShards.guard(
                    deletion.name(),
                    () -> (cluster.hibernate() ? finalCheck.refusalToHibernate(deletion) : finalCheck.refusal(deletion))
                            .orElseGet(() -> kubernetes
                                    .execute(cluster, List.of(deletion))
                                    .getFirst()));
            collect(List.of(deletion), List.of(outcome));
            if (outcome instanceof ActionResult.Unknown) {
                // Waiting for each of the others, too, would keep servers waiting for their commands.
                return;
            }
        }
    }

    private void delete(VolumeAction.Delete deletion) {
        collect(
                List.of(deletion),
                finalCheck.areUnchanged(deletion.witnesses())
                        ? volumes().run(cluster, List.of(deletion))
                        : List.of(new ActionResult.AlreadyDone()));
    }

    private VolumePort volumes() {
        return kubernetes
                .volumes()
                .orElseThrow(() -> new IllegalStateException("the adapter shows volumes that it can't write"));
    }

    private void send(List<List<ValkeyAction>> batches, Instant plannedAt) {
        List<ValkeyAction> all = batches.stream().flatMap(List::stream).toList();
        List<ValkeyAction> late = new ArrayList<>(finalCheck.lateClaims(all, freshPods::areStillPending));
        refuseMovesToDoubtfulPods(all);
        late.addAll(new UnnotedMoves(observation, results).among(all));
        late.addAll(FinalCheck.outdated(all, Duration.between(plannedAt, context.now())));
        late.forEach(command -> results.put(command, new ActionResult.AlreadyDone()));
        for (List<ValkeyAction> commands : withoutResults(batches)) {
            collect(commands, context.valkey().execute(context.targets(), commands));
        }
    }

    /** A server gets its first slots only if its pod stays. After one doubt no other pod is asked for, because each might take seconds. */
    private void refuseMovesToDoubtfulPods(List<ValkeyAction> commands) {
        Optional<String> doubt = Optional.empty();
        for (ValkeyAction command : commands) {
            if (command instanceof ValkeyAction.MoveSlots move
                    && emptyShards.isEmpty(move.target().name())) {
                PodView pod = observation.kubernetes().pods().get(move.target().name());
                doubt = doubt.or(() -> Optional.ofNullable(pod).flatMap(freshPods::doubt));
                doubt.ifPresent(reason -> collect(List.of(move), List.of(new ActionResult.Rejected(reason))));
            }
        }
    }

    private void collect(List<? extends Action> actions, List<ActionResult> outcomes) {
        if (actions.size() != outcomes.size()) {
            throw new IllegalStateException(actions.size() + " actions gave " + outcomes.size() + " results");
        }
        for (int i = 0; i < actions.size(); i++) {
            results.put(actions.get(i), outcomes.get(i));
            log(actions.get(i), outcomes.get(i));
        }
    }

    private void log(Action action, ActionResult outcome) {
        switch (outcome) {
            case ActionResult.Told _, ActionResult.Applied _ ->
                ActionJournal.entry(context.key(), action).ifPresent(context.journal()::record);
            case ActionResult.AlreadyDone _ -> {}
            case ActionResult.Rejected(String reason)
            when needsNewPods(action, outcome) ->
                context.tell(
                        Journal.Level.INFO,
                        "operator.controller",
                        "directives are taken at start only, replacing nodes",
                        "reason",
                        reason);
            case ActionResult.Rejected(String reason) -> warn(action, reason);
            case ActionResult.Unknown(String reason, var _) -> {
                if (action instanceof ValkeyAction.Failover) {
                    ActionJournal.entry(context.key(), action).ifPresent(context.journal()::record);
                }
                warn(action, "no answer, it may have been done: " + reason);
            }
        }
    }

    private static boolean needsNewPods(Action action, ActionResult outcome) {
        return Results.answer(action, outcome)
                .filter(answer -> answer.verdict() == DirectivesAnswer.Verdict.AT_START_ONLY)
                .isPresent();
    }

    private void warn(Action action, String error) {
        context.journal()
                .record(ActionJournal.failure(context.key(), ActionJournal.subject(action), action.key(), error));
    }
}
