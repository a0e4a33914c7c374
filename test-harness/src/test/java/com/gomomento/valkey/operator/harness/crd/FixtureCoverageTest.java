package com.gomomento.valkey.operator.harness.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.crd.Fixture.Accepted;
import com.gomomento.valkey.operator.harness.crd.Fixture.Refused;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** No rule goes untested: each has a fixture that provokes it. */
class FixtureCoverageTest {

    private static final Pattern LITERAL = Pattern.compile("'((?:[^'\\\\]|\\\\.)*)'");

    /** The words by which an error says what is allowed. Other texts in an expression have none of them. */
    private static final Pattern ADVICE =
            Pattern.compile("\\b(allowed|may|must|cannot|reserved|set one|set at least|remove one)\\b");

    @ParameterizedTest
    @EnumSource
    void provokesEveryRule(ValkeyKind kind) {
        List<String> refusals = Fixture.all().stream()
                .filter(fixture -> fixture.kind() == kind)
                .flatMap(fixture -> fixture.expected() instanceof Refused refused
                        ? Stream.of(refused.because())
                        : Stream.<String>empty())
                .toList();

        for (JsonNode rules : definition(kind).findValues("x-kubernetes-validations")) {
            for (JsonNode rule : rules) {
                String sentence = sentence(rule);
                assertThat(refusals).as(rule.path("rule").asString()).anyMatch(text -> text.contains(sentence));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void hasCasesOfBothOutcomes(ValkeyKind kind) {
        List<Fixture.Expected> outcomes = Fixture.all().stream()
                .filter(fixture -> fixture.kind() == kind)
                .map(Fixture::expected)
                .toList();

        assertThat(outcomes).hasAtLeastOneElementOfType(Accepted.class).hasAtLeastOneElementOfType(Refused.class);
    }

    @ParameterizedTest
    @EnumSource
    void saysOfEveryRuleWhatIsAllowed(ValkeyKind kind) {
        for (JsonNode rules : definition(kind).findValues("x-kubernetes-validations")) {
            for (JsonNode rule : rules) {
                assertThat(rule.path("message").asString()).isNotBlank();
                assertThat(sentence(rule)).containsPattern(ADVICE);
            }
        }
    }

    private static JsonNode definition(ValkeyKind kind) {
        return Serialization.unmarshal(
                CustomResourceApi.read(CustomResourceApi.DEFINITIONS.resolve(kind.plural() + ".yaml")), JsonNode.class);
    }

    /** The fixed part of a rule's error: the longest text with advice in its expression, or its message. */
    private static String sentence(JsonNode rule) {
        if (!rule.has("messageExpression")) {
            return rule.path("message").asString();
        }
        return LITERAL.matcher(rule.path("messageExpression").asString())
                .results()
                .map(match -> match.group(1).replace("\\'", "'"))
                .flatMap(text -> Arrays.stream(text.split("%d")))
                .filter(text -> ADVICE.matcher(text).find())
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }
}
