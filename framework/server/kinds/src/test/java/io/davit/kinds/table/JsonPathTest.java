package io.davit.kinds.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.node.ObjectNode;

/** Compares columns with those of Kubernetes' printer, whose results are in {@code columns.tsv}. */
class JsonPathTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    @TestFactory
    List<DynamicTest> matchesRecordedUpstreamOutput() throws IOException {
        List<String> lines = recordedCases();
        ObjectNode object = (ObjectNode) Json.parse(lines.getFirst());
        return lines.stream()
                .skip(1)
                .map(line -> line.split("\t"))
                .map(parts -> DynamicTest.dynamicTest(parts[0] + " " + parts[1], () -> assertOutput(object, parts)))
                .toList();
    }

    private static void assertOutput(ObjectNode object, String[] parts) {
        String path = Json.parse(parts[1]).stringValue();
        TablePrinter printer = CustomResourcePrinter.of(List.of(new PrinterColumn("C", parts[0], "", "", 0, path)));
        if (parts.length < 3) {
            assertThat(printer.columns()).extracting(TableColumn::name).containsExactly("Name");
        } else {
            assertThat(printer.cells(object, NOW).get(1))
                    .hasToString(Json.parse(parts[2]).toString());
        }
    }

    @Test
    void limitsExponentialResultGrowth() {
        String deep = "{\"a\":".repeat(300) + "1" + "}".repeat(300);

        assertThat(JsonPath.parse("...*".repeat(9)).orElseThrow().find(Json.parse(deep)))
                .isEmpty();
    }

    private static List<String> recordedCases() throws IOException {
        try (InputStream file =
                Objects.requireNonNull(JsonPathTest.class.getResourceAsStream("/columns.tsv"), "columns.tsv")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }
}
