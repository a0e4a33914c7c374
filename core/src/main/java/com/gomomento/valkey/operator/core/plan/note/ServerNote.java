package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.plan.Markers;
import java.util.Optional;

/** What the last server of a volume ran with, as text in an annotation of the claim. A line with a seal comes before that text. */
public final class ServerNote {

    /** The name of the annotation. */
    public static final String ANNOTATION = Markers.PREFIX + "last-server";

    private static final int FIELDS = 8;

    private ServerNote() {}

    /** Returns the text, without the seal. */
    public static String text(ServerSpec server) {
        Resources resources = server.resources();
        return String.join(
                "\n",
                server.image(),
                server.version().toString(),
                resources.cpuNote(),
                resources.memory(),
                Long.toString(resources.memoryBytes()),
                Integer.toString(resources.dataPercent()),
                server.exporter().map(ExporterNote::text).orElse(""),
                Directives.of(server.directives()).text());
    }

    /** Returns the server that {@link #text} was made from. The caller must have checked the seal. */
    public static ServerSpec parse(String text) {
        String[] fields = text.split("\n", FIELDS);
        return new ServerSpec(
                        fields[0],
                        ServerVersion.parse(fields[1]),
                        Resources.noted(fields[2], fields[3], Long.parseLong(fields[4]), Integer.parseInt(fields[5])),
                        Directives.parse(fields[7]).values())
                .withExporter(ExporterNote.parse(fields[6]));
    }

    /** Returns the version in the value of the annotation, unchecked. Anybody who may annotate the claim can have written it. */
    public static Optional<String> version(String annotation) {
        return annotation.lines().skip(2).findFirst();
    }
}
