package com.gomomento.valkey.operator.harness.docs;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Compares the output that a page shows with what its commands have printed. */
final class ShownOutput {
    /** What differs from run to run: the ends of pod names, Kubernetes nodes, zones, ages, times, addresses and load. */
    private static final List<String> VARYING = List.of(
            "(?<=-)[0-9a-f]{5}\\b",
            "\\bnode\\d\\b",
            "\\bzone-\\w\\b",
            "\\b\\d{4}-[-\\d]+T[:\\d]+Z",
            "\\b(?:\\d+[smh])+(?= |$)",
            "\\b10\\.\\d+\\.\\d+\\.\\d+",
            "(?<= )\\d+\\.\\d(?= |$)",
            "\\b(?:created|configured)$");

    private static final Pattern TOKEN = Pattern.compile("( *\\.\\.\\. *)|( +)|(" + String.join("|", VARYING) + ")");

    private ShownOutput() {}

    /** Returns the shown lines that match no printed line. The order does not count, because pods are listed by their random names. */
    static List<String> missing(String shown, String printed) {
        return shown.lines()
                .filter(line -> !line.isBlank())
                .filter(line -> printed.lines()
                        .map(String::strip)
                        .noneMatch(pattern(line.strip()).asMatchPredicate()))
                .toList();
    }

    private static Pattern pattern(String line) {
        StringBuilder pattern = new StringBuilder();
        int end = 0;
        for (MatchResult token : TOKEN.matcher(line).results().toList()) {
            pattern.append(Pattern.quote(line.substring(end, token.start())));
            pattern.append(token.group(1) != null ? ".*" : token.group(2) != null ? " +" : "\\S+");
            end = token.end();
        }
        return Pattern.compile(pattern + Pattern.quote(line.substring(end)));
    }
}
