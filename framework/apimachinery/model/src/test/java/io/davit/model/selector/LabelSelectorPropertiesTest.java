package io.davit.model.selector;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Property tests with random selectors. A failure prints its input. */
@Timeout(60)
class LabelSelectorPropertiesTest {

    private static final List<String> TOKENS = List.of(
            "a",
            "b",
            "x.y/z",
            "1",
            "-7",
            "in",
            "notin",
            "exists",
            "=",
            "==",
            "!=",
            "!",
            "<",
            ">",
            "(",
            ")",
            ",",
            " ",
            "\t",
            "",
            "\u0000",
            "\"",
            "é",
            "\ud83d\ude00",
            "\ud83d",
            "%",
            "$",
            "'",
            "-",
            "_",
            ".",
            "/",
            "A",
            "9223372036854775808",
            ";",
            "\n");
    private static final List<String> KEYS = List.of("a", "b", "in", "notin", "x.y/z");
    private static final List<String> VALUES = List.of("", "1", "2", "v", "in", "a.b-c_d");

    private final Random random = new Random(20260102);

    @Test
    void parsesOrRejectsRandomInputAsBadRequest() {
        int read = 0;
        for (int i = 0; i < 200_000; i++) {
            String text = randomSelector(random.nextInt(12));
            LabelSelector selector = tryParse(text);
            if (selector != null) {
                read++;
                assertThat(LabelSelector.parse(selector.toString())).as(text).hasToString(selector.toString());
            }
        }
        assertThat(read).as("the generator also makes texts that can be read").isGreaterThan(1000);
    }

    @Test
    void formattingRoundTrips() {
        for (int i = 0; i < 100_000; i++) {
            String text = randomSelector(random.nextInt(8));
            LabelSelector selector = tryParse(text);
            if (selector != null) {
                Map<String, String> labels = randomLabels();
                assertThat(LabelSelector.parse(selector.toString()).matches(labels))
                        .as("%s as %s on %s", text, selector, labels)
                        .isEqualTo(selector.matches(labels));
            }
        }
    }

    @Test
    void matchesGeneratedSelectorsLikeReferencePredicate() {
        for (int i = 0; i < 50_000; i++) {
            List<String> parts = new ArrayList<>();
            Predicate<Map<String, String>> expectedMatcher = labels -> true;
            for (int part = 0; part < 1 + random.nextInt(3); part++) {
                expectedMatcher = expectedMatcher.and(addRandomRequirement(parts));
            }
            String text = String.join(randomWhitespace() + "," + randomWhitespace(), parts);
            Map<String, String> labels = randomLabels();
            assertThat(LabelSelector.parse(text).matches(labels))
                    .as("%s on %s", text, labels)
                    .isEqualTo(expectedMatcher.test(labels));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(",
                ")",
                ",",
                "!",
                "=",
                "a",
                "a,",
                "a=b,",
                "a in (b),",
                "a in (",
                "b,",
                " ",
                "\ud83d",
                "a in (b,"
            })
    @Tag("slow")
    void parsesHugeInputInLinearTime(String part) {
        tryParse(part.repeat(1_000_000 / part.length()));
        tryParse("a in (" + part.repeat(1_000_000 / part.length()) + ")");
    }

    /** Returns null if the selector is invalid. */
    private static @Nullable LabelSelector tryParse(String text) {
        try {
            return LabelSelector.parse(text);
        } catch (ApiException rejection) {
            assertThat(rejection.reason()).as(text).isEqualTo(Reason.BAD_REQUEST);
            assertThat(rejection.message()).as(text).isNotBlank();
            return null;
        }
    }

    /** Adds a random requirement, and returns the equivalent predicate. */
    private Predicate<Map<String, String>> addRandomRequirement(List<String> parts) {
        String key = KEYS.get(random.nextInt(KEYS.size()));
        String value = VALUES.get(random.nextInt(VALUES.size()));
        String other = VALUES.get(random.nextInt(VALUES.size()));
        switch (random.nextInt(7)) {
            case 0 -> {
                parts.add(key);
                return labels -> labels.containsKey(key);
            }
            case 1 -> {
                parts.add("!" + randomWhitespace() + key);
                return labels -> !labels.containsKey(key);
            }
            case 2 -> {
                parts.add(key + randomWhitespace() + (random.nextBoolean() ? "=" : "==") + randomWhitespace() + value);
                return labels -> value.equals(labels.get(key));
            }
            case 3 -> {
                parts.add(key + randomWhitespace() + "!=" + randomWhitespace() + value);
                return labels -> !value.equals(labels.get(key));
            }
            case 4 -> {
                parts.add(key + " in " + randomWhitespace() + "(" + randomWhitespace() + value + randomWhitespace()
                        + "," + other + ")");
                return labels -> value.equals(labels.get(key)) || other.equals(labels.get(key));
            }
            case 5 -> {
                parts.add(key + " notin(" + value + "," + randomWhitespace() + other + randomWhitespace() + ")");
                return labels -> !value.equals(labels.get(key)) && !other.equals(labels.get(key));
            }
            default -> {
                parts.add(key + randomWhitespace() + ">" + randomWhitespace() + "1");
                return labels -> "2".equals(labels.get(key));
            }
        }
    }

    private Map<String, String> randomLabels() {
        Map<String, String> labels = new HashMap<>();
        for (String key : KEYS) {
            if (random.nextBoolean()) {
                labels.put(key, VALUES.get(random.nextInt(VALUES.size())));
            }
        }
        return labels;
    }

    private String randomSelector(int parts) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < parts; i++) {
            text.append(TOKENS.get(random.nextInt(TOKENS.size())));
        }
        return text.toString();
    }

    private String randomWhitespace() {
        return " ".repeat(random.nextInt(3));
    }
}
