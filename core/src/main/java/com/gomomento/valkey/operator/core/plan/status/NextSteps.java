package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.Explanation;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Describes a plan for {@code status.nextSteps}: a line for each thing that a rule asks for or waits for. */
public final class NextSteps {
    /** A rule may have a line for each of 500 members. */
    private static final int LINES_A_RULE = 5;

    private NextSteps() {}

    /** Returns the lines, in the order of the rules. */
    public static List<String> of(List<Explanation.Part> parts) {
        List<String> lines = new ArrayList<>();
        for (Explanation.Part part : parts) {
            for (String line : lines(part)) {
                lines.add(line + " (" + part.rule() + ")");
            }
        }
        return List.copyOf(lines);
    }

    private static List<String> lines(Explanation.Part part) {
        List<String> all = new ArrayList<>();
        for (Action action : part.actions()) {
            words(action).forEach(all::add);
        }
        for (String condition : part.waits()) {
            all.add("wait until " + condition);
        }
        int more = all.size() - LINES_A_RULE;
        if (more > 0) {
            all.subList(LINES_A_RULE, all.size()).clear();
            all.add("and " + more + " more");
        }
        return all;
    }

    private static Stream<String> words(Action action) {
        return switch (action) {
            case KubernetesAction.MarkPod _, KubernetesAction.WriteRecordStatus _ -> Stream.empty();
            case KubernetesAction.CreateMember member ->
                Stream.of("create pod " + member.name() + " in shard "
                        + member.shard().index()
                        + member.replaces().map(old -> " to replace " + old).orElse(""));
            // Without values, because those who read the status may have no right to read the ValkeyConfig.
            case ValkeyAction.SetDirectives set ->
                Stream.of("set " + String.join(", ", set.changes().keySet()) + " on " + set.node());
            default -> Stream.of(action.key());
        };
    }
}
