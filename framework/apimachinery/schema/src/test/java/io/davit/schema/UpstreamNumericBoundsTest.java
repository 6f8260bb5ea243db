package io.davit.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.error.Cause;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Numeric bounds that may exceed their type's range. {@code bounds.tsv} has the results of Kubernetes' validator. */
class UpstreamNumericBoundsTest {

    @Test
    void matchesUpstreamErrorsForNumericBounds() throws IOException {
        List<String> differing = new ArrayList<>();
        for (String line : recordedCases()) {
            String[] parts = line.split("\t");
            List<String> found = validationMessages(parts[0], parts[1]);
            List<String> desired = new ArrayList<>();
            Json.parse(parts[2]).forEach(each -> desired.add(each.stringValue()));
            if (!found.equals(desired)) {
                differing.add(line + "\n  but: " + found);
            }
        }
        assertThat(differing).isEmpty();
    }

    @Test
    void comparesWithBoundsBeyond64Bits() {
        assertThat(validationMessages("{\"type\":\"number\",\"minimum\":1e39}", "7"))
                .hasSize(1);
        assertThat(validationMessages("{\"type\":\"number\",\"maximum\":1e39}", "7"))
                .isEmpty();
        assertThat(validationMessages("{\"type\":\"number\",\"multipleOf\":1e39}", "7"))
                .hasSize(1);
    }

    private static List<String> validationMessages(String schema, String value) {
        return Validator.validate(Json.parse(value), Schema.read((ObjectNode) Json.parse(schema))).stream()
                .map(Cause::message)
                .toList();
    }

    private static List<String> recordedCases() throws IOException {
        try (InputStream file = Objects.requireNonNull(
                UpstreamNumericBoundsTest.class.getResourceAsStream("/bounds.tsv"), "bounds.tsv")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }
}
