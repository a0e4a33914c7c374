package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.Explanation;
import com.gomomento.valkey.operator.core.plan.Reason;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Records which rule added which actions, reasons and waits while a plan is made. */
final class Attribution {

    private final List<Explanation.Part> parts = new ArrayList<>();
    private String speaker;
    private final List<Action> actions = new ArrayList<>();
    private final Set<Reason> reasons = new LinkedHashSet<>();
    private final Set<String> waits = new LinkedHashSet<>();

    Attribution(String first) {
        speaker = first;
    }

    /** Attributes everything that is recorded from now on to this rule. */
    void speaks(String next) {
        close();
        speaker = next;
    }

    void asksFor(Action action) {
        actions.add(action);
    }

    void tells(Reason reason) {
        reasons.add(reason);
    }

    void waitsUntil(String condition) {
        waits.add(condition);
    }

    /** Returns what each rule has added, without the rules that added nothing. */
    List<Explanation.Part> parts() {
        close();
        return List.copyOf(parts);
    }

    private void close() {
        if (!actions.isEmpty() || !reasons.isEmpty() || !waits.isEmpty()) {
            parts.add(new Explanation.Part(speaker, actions, List.copyOf(reasons), List.copyOf(waits)));
            actions.clear();
            reasons.clear();
            waits.clear();
        }
    }
}
