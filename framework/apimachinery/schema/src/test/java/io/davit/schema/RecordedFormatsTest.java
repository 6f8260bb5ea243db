package io.davit.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Each format accepts the same values as in Kubernetes, whose results are in {@code formats.tsv}. */
class RecordedFormatsTest {

    @TestFactory
    List<DynamicTest> acceptsTheSameValuesAsKubernetes() throws IOException {
        List<String> lines = recordedCases();
        List<String> values = parseStringArray(lines.getLast().split("\t")[1]);
        return lines.stream()
                .limit(lines.size() - 1L)
                .map(line -> line.split("\t"))
                .map(parts -> DynamicTest.dynamicTest(parts[0], () -> {
                    String format = parts[0].substring("format ".length());
                    assertThat(values)
                            .filteredOn(text -> Formats.matches(format, text))
                            .hasSameElementsAs(parseStringArray(parts[1]));
                }))
                .toList();
    }

    private static List<String> parseStringArray(String json) {
        List<String> values = new ArrayList<>();
        Json.parse(json).forEach(each -> values.add(each.stringValue()));
        return values;
    }

    private static List<String> recordedCases() throws IOException {
        try (InputStream file =
                Objects.requireNonNull(RecordedFormatsTest.class.getResourceAsStream("/formats.tsv"), "formats.tsv")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }
}
