package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.directive.Harm;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.directive.Syntax;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is wrong with the directives of a spec.
 *
 * @param refused faults that make the spec unusable
 * @param running faults of values that pods run with already. They are only told, because an upgrade of the operator must not stop them.
 */
public record DirectiveFaults(List<String> refused, List<String> running) {

    /** Judges every directive. */
    public static DirectiveFaults of(ClusterSpec spec, Observation observation) {
        List<String> refused = new ArrayList<>();
        List<String> running = new ArrayList<>();
        String image = spec.server().image();
        spec.server().directives().forEach((name, inFile) -> {
            if (ModuleLine.listedAs(name).isPresent()) {
                return;
            }
            String value = Spelling.forCommand(inFile);
            Optional<String> ofSyntax = Syntax.fault(name, value, spec.server());
            ofSyntax.or(() -> Harm.of(name, value, spec, ServerConfig.maxmemory(spec)))
                    .ifPresent(fault -> {
                        // A value that the table rejects is accepted only if a Ready pod of this image has it.
                        boolean runs = observation.kubernetes().pods().values().stream()
                                .filter(pod -> ofSyntax.isEmpty()
                                        || (pod.ready() && pod.image().equals(image)))
                                .anyMatch(pod -> has(pod, name, inFile, ofSyntax.isEmpty()));
                        String sentence = "directive " + name + " is '" + value + "', " + fault;
                        if (!runs) {
                            refused.add(sentence);
                        } else if (ofSyntax.isEmpty()) {
                            running.add(sentence);
                        }
                    });
        });
        return new DirectiveFaults(refused, running);
    }

    private static boolean has(PodView pod, String name, String value, boolean withoutNote) {
        return Optional.ofNullable(pod.annotations().get(Markers.DIRECTIVES))
                .map(note -> value.equals(Directives.read(note).values().get(name)))
                .orElse(withoutNote);
    }
}
