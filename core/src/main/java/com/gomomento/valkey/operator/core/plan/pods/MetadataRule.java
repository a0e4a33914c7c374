package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gap: an object lacks a common label or annotation, or still has one that the spec no longer has.
 *
 * <p>Action: change just those. Objects of earlier releases also get the labels and annotations that keep other tools away from them.
 *
 * <p>Evidence: the object lists the names that came from the spec.
 *
 * <p>Guard: the object's UID.
 *
 * <p>Invariants: S14, S16, S18.
 */
public final class MetadataRule implements Rule.Change {

    /** A cluster may have more than a thousand objects, and a step must stay short enough to notice a failure. */
    private static final int MOST_WRITES = 48;

    @Override
    public void apply(Situation situation, Draft draft) {
        int most = draft.actions().size() + MOST_WRITES;
        int outdated = 0;
        Optional<ObjectView> view = situation.cluster().kubernetes().details().objects();
        for (ObjectView.Marked marked : view.map(ObjectView::marked).orElse(List.of())) {
            ObjectRef object = marked.object();
            Metadata common = wanted(object, situation);
            Metadata own = own(object, situation);
            Marks.Change change = marked.marks().towards(common, own);
            Metadata lacking = marked.marks().lacking().without(common).without(own);
            outdated += change.isEmpty() ? 0 : 1;
            if (draft.actions().size() >= most) {
                continue;
            }
            if (!change.isEmpty()) {
                draft.act(new ObjectAction.Mark(object, "the common labels and annotations", change));
            } else if (!lacking.isEmpty()) {
                draft.actIfAllowed(
                        new ObjectAction.Mark(object, "the hints for other tools", Marks.Change.setting(lacking)));
            }
        }
        if (outdated > 0) {
            draft.because(
                    Reason.Kind.PROGRESS, "changing the labels and annotations of " + Count.of(outdated, "object"));
        }
    }

    private static Metadata wanted(ObjectRef object, Situation situation) {
        if (object.kind() != ObjectRef.Kind.SECRET) {
            return situation.spec().commonMetadata();
        }
        return Optional.ofNullable(
                        situation.cluster().kubernetes().details().bindings().get(object.name()))
                .map(secret -> situation.spec().bindingMetadata(Binding.username(secret)))
                .orElseGet(() -> situation.spec().commonMetadata().forInternalSecret());
    }

    /** Returns what another rule writes to this object. */
    private static Metadata own(ObjectRef object, Situation situation) {
        if (object.kind().isPod()) {
            return new Metadata(situation.spec().podLabels(), situation.spec().podAnnotations());
        }
        if (object.kind() != ObjectRef.Kind.SERVICE) {
            return Metadata.NONE;
        }
        return situation.cluster().kubernetes().clientObjects().byKey().values().stream()
                .filter(seen -> seen.uid().equals(object.uid()))
                .flatMap(seen -> seen.object() instanceof ClientObject.Service service
                        ? Stream.of(Metadata.of(Map.of(), service.options().annotations()))
                        : Stream.empty())
                .findFirst()
                .orElse(Metadata.NONE);
    }
}
