package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.model.Exporter;
import java.util.Optional;

/** The exporter that a pod was made with, as text in its annotation {@code Markers.EXPORTER}. No part has a space. */
public final class ExporterNote {
    private ExporterNote() {}

    /** Returns the text. */
    public static String text(Exporter exporter) {
        return String.join(" ", exporter.image(), exporter.cpu(), exporter.memory())
                + exporter.login()
                        .map(login -> " " + String.join(" ", login.username(), login.secret(), login.key()))
                        .orElse("");
    }

    /** Returns the exporter that {@link #text} was made from; empty for an empty text. */
    public static Optional<Exporter> parse(String text) {
        String[] words = text.split(" ", -1);
        Optional<Exporter.Login> login =
                words.length == 6 ? Optional.of(new Exporter.Login(words[3], words[4], words[5])) : Optional.empty();
        return words.length < 3 ? Optional.empty() : Optional.of(new Exporter(words[0], words[1], words[2], login));
    }
}
