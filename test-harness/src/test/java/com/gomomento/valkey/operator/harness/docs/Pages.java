package com.gomomento.valkey.operator.harness.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pages that people read, and what is in them. */
final class Pages {

    /** The checkout. */
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final Pattern NOT_RUN = Pattern.compile("<!-- Not run: (.*) -->");

    private Pages() {}

    /**
     * A block of commands.
     *
     * @param page relative to the checkout
     * @param line where it begins, from 1
     * @param language such as {@code sh}
     * @param commands its lines, without the indentation of the block
     */
    record Block(String page, int line, String language, String commands) {

        /** Returns the file that a manifest names in a comment on its first line. */
        Optional<String> file() {
            return commands.lines()
                    .findFirst()
                    .filter(first -> language.equals("yaml") && first.matches("# \\S+\\.yaml"))
                    .map(first -> first.substring(2));
        }

        /** Returns the reason why no test runs these commands. A page gives it in a comment on the line before the block. */
        Optional<String> notRun() {
            Matcher comment = NOT_RUN.matcher(lines(page).get(line - 2).strip());
            return comment.matches() ? Optional.of(comment.group(1)) : Optional.empty();
        }

        @Override
        public String toString() {
            return page + ":" + line;
        }
    }

    /** README and the other pages at the root, then those in docs, relative to the checkout. */
    static List<String> all() {
        List<String> pages = new ArrayList<>();
        try (Stream<Path> root = Files.list(ROOT);
                Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            Stream.concat(root, docs)
                    .filter(path -> path.toString().endsWith(".md"))
                    .map(path -> ROOT.relativize(path).toString())
                    .sorted()
                    .forEach(pages::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return pages;
    }

    /** Returns the quickstart's manifest, from which every guide begins. */
    static Block oneObject() {
        return blocks("docs/user/START.md", "yaml").getFirst();
    }

    static List<String> lines(String page) {
        try {
            return Files.readAllLines(ROOT.resolve(page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The blocks in this language, such as {@code sh} or {@code yaml}. */
    static List<Block> blocks(String page, String language) {
        return blocks(page).stream()
                .filter(block -> block.language().equals(language))
                .toList();
    }

    /** All blocks, in their order. */
    static List<Block> blocks(String page) {
        List<Block> blocks = new ArrayList<>();
        List<String> lines = lines(page);
        int begin = -1;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).strip().startsWith("```") && begin < 0) {
                begin = i;
            } else if (lines.get(i).strip().startsWith("```")) {
                String text = String.join("\n", lines.subList(begin + 1, i)).stripIndent();
                blocks.add(new Block(page, begin + 1, lines.get(begin).strip().substring(3), text + "\n"));
                begin = -1;
            }
        }
        return blocks;
    }

    /** Returns the blocks under a heading, with those of its subsections. */
    static List<Block> section(String page, String heading) {
        List<String> lines = lines(page);
        List<Block> blocks = blocks(page);
        List<Integer> headings = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).matches("##+ .*"))
                .boxed()
                .toList();
        int first = headings.stream()
                .filter(i -> lines.get(i).endsWith("# " + heading))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(page + " has no heading '" + heading + "'"));
        int end = headings.stream()
                .filter(i -> i > first
                        && lines.get(i).indexOf(' ') <= lines.get(first).indexOf(' '))
                .findFirst()
                .orElse(lines.size());
        return blocks.stream()
                .filter(block -> block.line() > first && block.line() <= end)
                .toList();
    }

    /** Returns the output that a page shows for a block of commands that is run: a block of text with no other between the two. */
    static Optional<Block> output(Block commands) {
        return blocks(commands.page()).stream()
                .filter(block -> block.line() > commands.line())
                .findFirst()
                .filter(next -> commands.language().equals("sh")
                        && next.language().equals("text")
                        && commands.notRun().isEmpty());
    }

    /** A page's lines without blocks of code. */
    static List<String> prose(String page) {
        List<String> prose = new ArrayList<>();
        boolean inside = false;
        for (String line : lines(page)) {
            if (line.strip().startsWith("```")) {
                inside = !inside;
            } else if (!inside) {
                prose.add(line);
            }
        }
        return prose;
    }
}
