package com.gomomento.valkey.operator.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** docs/dev/STATES.md and its diagrams are made from the tables. Written anew with {@code -Dtest.jvm.args=-Dtranscripts.write=true}. */
class StatesPageTest {

    private static final Path FOLDER = Path.of("../docs/dev");

    /** From this heading on, the page is not generated. */
    private static final String RULES = "## Rules and limits";

    private static final double MIDDLE = 200;
    private static final double RING = 150;
    private static final double CIRCLE = 40;

    /** Arrows in opposite directions run this far from the line between two states. */
    private static final double LANE = 6;

    @Test
    void thePageHasTheTables() throws IOException {
        String page = Files.readString(FOLDER.resolve("STATES.md"));
        assertFile("STATES.md", """
                # States

                The package `core.state` has both state machines. No rule reads a state to find its next step. Each step derives the state from
                what it observes ([ADR 1](../adr/0001-gaps-not-phases.md)). The tables here are generated from that package, and the simulator
                checks every transition against them ([S41](INVARIANTS.md)). [Status](../user/STATUS.md#states) says what each state means to users.

                ## A cluster

                `ClusterStates.next` gives `status.state` of a ValkeyCluster. The first status may have any state.

                ![The transitions of the next table](cluster-states.svg)

                %s
                ## A node

                `NodeLifecycles.next` gives `status.lifecycle` of a ValkeyNode. A new ValkeyNode is Joining.

                ![The transitions of the next table](node-lifecycles.svg)

                %s
                %s""".formatted(
                        table(ClusterStates.TRANSITIONS, ClusterState::word),
                        table(NodeLifecycles.TRANSITIONS, Lifecycle::word),
                        page.substring(page.indexOf(RULES))));
    }

    @Test
    void theDiagramsHaveAnArrowForEachTransition() throws IOException {
        assertFile(
                "cluster-states.svg",
                diagram(List.of(ClusterState.values()), ClusterStates.TRANSITIONS, ClusterState::word));
        assertFile(
                "node-lifecycles.svg",
                diagram(List.of(Lifecycle.values()), NodeLifecycles.TRANSITIONS, Lifecycle::word));
    }

    private static void assertFile(String name, String text) throws IOException {
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(FOLDER.resolve(name), text);
        }
        assertThat(Files.readString(FOLDER.resolve(name))).isEqualTo(text);
    }

    private static <S extends Enum<S>> String table(List<Transition<S>> transitions, Function<S, String> word) {
        return transitions.stream()
                .map(row -> "| %s | %s | %s |\n".formatted(word.apply(row.from()), word.apply(row.to()), row.cause()))
                .collect(Collectors.joining("", "| from | to | why |\n|---|---|---|\n", ""));
    }

    /** The states stand on a ring, so that no arrow crosses a state. */
    private static <S extends Enum<S>> String diagram(
            List<S> states, List<Transition<S>> transitions, Function<S, String> word) {
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" width="400" height="400" font-family="sans-serif" font-size="14" text-anchor="middle">
                <marker id="tip" viewBox="0 0 10 10" refX="10" refY="5" markerWidth="9" markerHeight="9" orient="auto"><path d="M0 0L10 5L0 10z"/></marker>
                <rect width="400" height="400" fill="white"/>
                """);
        for (Transition<S> transition : transitions) {
            svg.append(arrow(Point.of(transition.from(), states), Point.of(transition.to(), states)));
        }
        for (S state : states) {
            Point at = Point.of(state, states);
            svg.append(String.format(Locale.ROOT, """
                    <circle cx="%1$.0f" cy="%2$.0f" r="%3$.0f" fill="#e8eefc" stroke="black"/><text x="%1$.0f" y="%2$.0f" dy="5">%4$s</text>
                    """, at.x(), at.y(), CIRCLE, word.apply(state)));
        }
        return svg.append("</svg>\n").toString();
    }

    private static String arrow(Point from, Point to) {
        double angle = StrictMath.atan2(to.y() - from.y(), to.x() - from.x());
        double aside = StrictMath.asin(LANE / CIRCLE);
        Point start = from.toward(angle + aside, CIRCLE);
        Point end = to.toward(angle + Math.PI - aside, CIRCLE);
        return String.format(Locale.ROOT, """
                <path d="M%.0f %.0fL%.0f %.0f" stroke="black" marker-end="url(#tip)"/>
                """, start.x(), start.y(), end.x(), end.y());
    }

    private record Point(double x, double y) {
        static <S> Point of(S state, List<S> states) {
            return new Point(MIDDLE, MIDDLE)
                    .toward(2 * Math.PI * states.indexOf(state) / states.size() - Math.PI / 2, RING);
        }

        Point toward(double angle, double distance) {
            return new Point(x + distance * StrictMath.cos(angle), y + distance * StrictMath.sin(angle));
        }
    }
}
