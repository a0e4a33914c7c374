package com.gomomento.valkey.operator.core.directive;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.model.Check;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a value as people write it into one spelling for {@code valkey.conf}, and that into the same value for {@code CONFIG SET}. */
public final class Spelling {

    private static final Pattern ARGUMENT =
            Pattern.compile("\\G *(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:\\\\'|[^'])*+)'|([^ \"']++))(?= |$)");
    private static final Pattern ESCAPE = Pattern.compile("((?:\\\\x\\p{XDigit}{2})++)|\\\\(.)");
    private static final Map<String, String> CONTROLS = Map.of("n", "\n", "r", "\r", "t", "\t", "b", "\b", "a", "\007");
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,6})?) ?([kmgt])(i?b?)");
    private static final Pattern WHOLE = Pattern.compile("[+-]?\\d{1,19}(\\.0+)?");
    private static final Map<String, String> TRUTH =
            Map.of("true", "yes", "on", "yes", "1", "yes", "false", "no", "off", "no", "0", "no");

    private Spelling() {}

    /**
     * Returns the value as it stands in the file. Applied to its own result, it changes nothing.
     *
     * @param name from {@link Directive#nameOf}
     */
    public static String forFile(String name, String typed) {
        Directive.Type type = Directive.of(name)
                .map(Directive::type)
                .orElse(name.contains(".") ? Directive.Type.TEXT : Directive.Type.LIST);
        if (type == Directive.Type.NUMBER && Check.isDigits(typed, 19) && !typed.startsWith("0")) {
            // Each step spells all directives, and most are plain numbers.
            return typed;
        }
        String text = type == Directive.Type.TEXT ? typed.strip() : withoutName(name, typed.strip());
        List<String> arguments = arguments(text);
        String plain = String.join(" ", arguments).strip().toLowerCase(Locale.ROOT);
        return switch (type) {
            case TEXT -> quoted(arguments.size() == 1 ? arguments.getFirst() : text);
            case WORD -> {
                boolean yesOrNo = Directive.of(name).orElseThrow().choices().contains("yes");
                yield quoted(yesOrNo ? TRUTH.getOrDefault(plain, plain) : plain);
            }
            case NUMBER -> quoted(number(plain));
            case BYTES, SHARE -> quoted(bytes(plain));
            case WORDS, LIST -> {
                Stream<String> words = Directive.of(name).isPresent()
                        ? Stream.of(plain.split(" +")).map(Spelling::bytes)
                        : arguments.stream();
                yield words.map(Spelling::quoted).collect(Collectors.joining(" "));
            }
        };
    }

    /** A line from a file may have been pasted together with its name. */
    private static String withoutName(String name, String text) {
        String prefix = name + " ";
        int from = 0;
        while (text.startsWith(prefix, from)) {
            from += prefix.length();
            while (from < text.length() && Character.isWhitespace(text.charAt(from))) {
                from++;
            }
        }
        return text.substring(from);
    }

    /** Returns what a server reads from a value in its file. */
    public static String forCommand(String inFile) {
        return String.join(" ", arguments(inFile));
    }

    /** Splits a line as a server does. Text with quotes that a server would refuse is one argument. */
    static List<String> arguments(String text) {
        if (text.indexOf(' ') < 0 && text.indexOf('"') < 0 && text.indexOf('\'') < 0) {
            return List.of(text);
        }
        List<String> arguments = new ArrayList<>();
        Matcher next = ARGUMENT.matcher(text);
        int end = 0;
        while (next.find()) {
            end = next.end();
            if (next.group(1) != null) {
                arguments.add(ESCAPE.matcher(next.group(1))
                        .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape))));
            } else {
                arguments.add(next.group(2) != null ? next.group(2).replace("\\'", "'") : next.group(3));
            }
        }
        return end == text.length() && end > 0 ? arguments : List.of(text);
    }

    private static String unescaped(MatchResult escape) {
        return escape.group(1) == null
                ? CONTROLS.getOrDefault(escape.group(2), escape.group(2))
                : new String(HexFormat.of().withPrefix("\\x").parseHex(escape.group(1)), StandardCharsets.UTF_8);
    }

    /** Writes a text so that a server reads it as one argument. */
    static String quoted(String argument) {
        boolean bare = !argument.isEmpty()
                && argument.chars().noneMatch(c -> Character.isWhitespace(c) || c == '"' || c == '\'');
        return bare ? argument : '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static String number(String text) {
        return WHOLE.matcher(text).matches()
                ? new BigDecimal(text).toBigInteger().toString()
                : text;
    }

    /** Also reads Kubernetes' units, fractions, and a space before the unit. */
    private static String bytes(String text) {
        Matcher amount = AMOUNT.matcher(text);
        if (!amount.matches() || MemorySize.parseBytes(text).isPresent()) {
            return number(text);
        }
        BigInteger bytes = BigDecimal.valueOf(amount.group(3).isEmpty() ? 1000 : 1024)
                .pow(1 + "kmgt".indexOf(amount.group(2)))
                .multiply(new BigDecimal(amount.group(1)))
                .toBigInteger();
        return bytes.getLowestSetBit() >= 20 ? bytes.shiftRight(20) + "mb" : bytes.toString();
    }
}
