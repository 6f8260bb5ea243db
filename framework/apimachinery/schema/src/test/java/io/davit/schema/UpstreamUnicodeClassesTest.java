package io.davit.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each Unicode class matches the same characters as in Kubernetes, whose results are in {@code patterns.tsv}. */
class UpstreamUnicodeClassesTest {

    @TestFactory
    List<DynamicTest> matchesUnicodeClassesLikeGoRegexp() throws IOException {
        List<String[]> lines = recordedCases();
        List<String> characters = Json.parse(lines.getLast()[2])
                .stringValue()
                .codePoints()
                .mapToObj(Character::toString)
                .toList();
        return lines.stream()
                .limit(lines.size() - 1L)
                .map(parts -> DynamicTest.dynamicTest(
                        parts[0],
                        () -> assertThat(evaluate(Json.parse(parts[0]).stringValue(), characters))
                                .isEqualTo(Json.parse(parts[2]).stringValue())))
                .toList();
    }

    @Test
    void supportsMultiWordUnicodeClassNames() {
        assertThat(new TextPattern("^\\p{Old_Italic}$").foundIn("𐌀")).isTrue();
        assertThat(new TextPattern("^\\p{old italic}$").foundIn("𐌀")).isTrue();
    }

    /** Returns the pattern's error, or the characters that it matches. */
    private static String evaluate(String pattern, List<String> characters) {
        String problem = TextPattern.problem(pattern);
        TextPattern compiled = new TextPattern(pattern);
        return problem != null
                ? problem
                : characters.stream().filter(compiled::foundIn).collect(Collectors.joining());
    }

    private static List<String[]> recordedCases() throws IOException {
        try (InputStream file = Objects.requireNonNull(
                UpstreamUnicodeClassesTest.class.getResourceAsStream("/patterns.tsv"), "patterns.tsv")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t"))
                    .toList();
        }
    }
}
