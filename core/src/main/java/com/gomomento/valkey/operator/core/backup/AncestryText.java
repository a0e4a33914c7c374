package com.gomomento.valkey.operator.core.backup;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored form of an {@link Ancestry}. Semicolons separate entries, and commas separate an entry's kind and its URL-encoded fields.
 * Unknown kinds and further fields are ignored, so a later release can add some.
 */
final class AncestryText {

    /** Each volume of a cluster carries the text. A source with some hundred plain files is left out. */
    private static final int LONGEST_SOURCE = 12_000;

    private AncestryText() {}

    static String write(Ancestry ancestry) {
        Stream<String> ancestors =
                ancestry.ancestors().stream().map(one -> entry("cluster", one.name(), one.uid(), text(one.until())));
        Optional<String> source =
                ancestry.source().map(AncestryText::write).filter(text -> text.length() <= LONGEST_SOURCE);
        return Stream.concat(ancestors, source.stream()).collect(Collectors.joining(";"));
    }

    private static String write(Ancestry.Source source) {
        String place = switch (source.store().place()) {
            case Store.Volume(String claim) -> entry("volume", claim);
            case Store.S3 s3 ->
                entry(
                        "s3",
                        s3.bucket(),
                        s3.prefix(),
                        text(s3.endpoint()),
                        text(s3.region()),
                        text(s3.pathStyle()),
                        text(s3.credentialsSecret()),
                        text(s3.caSecret()));
        };
        String backup = entry(
                "source",
                text(source.name()),
                Boolean.toString(source.listed()),
                text(source.takenAt()),
                text(source.store().serviceAccountName()));
        return Stream.concat(Stream.of(backup, place), source.files().stream().map(file -> entry("file", file)))
                .collect(Collectors.joining(";"));
    }

    private static String entry(String kind, String... fields) {
        return Stream.of(fields)
                .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", kind + ",", ""));
    }

    private static String text(Optional<?> value) {
        return value.map(Object::toString).orElse("");
    }

    static Ancestry read(String text) {
        List<Ancestry.Ancestor> ancestors = new ArrayList<>();
        List<String> files = new ArrayList<>();
        Optional<Store.Place> place = Optional.empty();
        Optional<Entry> source = Optional.empty();
        for (String part : text.split(";", -1)) {
            Entry entry = new Entry(List.of(part.split(",", -1)));
            try {
                switch (entry.fields().getFirst()) {
                    case "cluster" ->
                        ancestors.add(new Ancestry.Ancestor(entry.required(1), entry.required(2), entry.time(3)));
                    case "source" -> source = Optional.of(entry);
                    case "volume" -> place = Optional.of(new Store.Volume(entry.required(1)));
                    case "s3" -> place = Optional.of(s3(entry));
                    case "file" -> files.add(entry.required(1));
                    default -> {}
                }
            } catch (IllegalArgumentException | DateTimeException e) {
                // Without one of its entries, a source would name other data.
                return new Ancestry(ancestors, Optional.empty());
            }
        }
        return new Ancestry(
                ancestors,
                source.isPresent() && place.isPresent() ? source(source.get(), place.get(), files) : Optional.empty());
    }

    private static Store.S3 s3(Entry entry) {
        return new Store.S3(
                entry.required(1),
                entry.text(2).orElse(""),
                entry.text(3),
                entry.text(4),
                entry.text(5).map(Boolean::valueOf),
                entry.text(6),
                entry.text(7));
    }

    private static Optional<Ancestry.Source> source(Entry entry, Store.Place place, List<String> files) {
        try {
            return Optional.of(new Ancestry.Source(
                            new Store(place, entry.text(4)),
                            entry.text(1),
                            files,
                            Boolean.parseBoolean(entry.required(2)),
                            entry.time(3)))
                    .filter(source -> source.name().isPresent() == files.isEmpty());
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private record Entry(List<String> fields) {

        Optional<String> text(int index) {
            return index < fields.size()
                    ? Optional.of(URLDecoder.decode(fields.get(index), StandardCharsets.UTF_8))
                            .filter(text -> !text.isBlank())
                    : Optional.empty();
        }

        String required(int index) {
            return text(index).orElseThrow(() -> new IllegalArgumentException("field " + index + " is missing"));
        }

        Optional<Instant> time(int index) {
            return text(index).map(Instant::parse);
        }
    }
}
