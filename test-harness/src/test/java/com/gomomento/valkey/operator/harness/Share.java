package com.gomomento.valkey.operator.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A line of {@code shares.txt}, the table of the tests that take turns in CI.
 *
 * @param test a class, or one of its methods as {@code Class#method}
 */
record Share(int number, int seconds, String test) {

    static List<Share> all() {
        try {
            return Files.readAllLines(Path.of("src/test/resources/shares.txt")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" +", -1))
                    .map(words -> new Share(Integer.parseInt(words[0]), Integer.parseInt(words[1]), words[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
