package io.davit.cel;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import io.davit.schema.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares CEL results with those recorded from Kubernetes 1.36 for one schema and object: compilation errors, or the
 * value or error, type, cost and estimated cost.
 */
class RecordedExpressionsTest {

    @TestFactory
    Stream<DynamicNode> matchesRecordedKubernetesCelResults() throws IOException {
        JsonNode suites;
        try (InputStream stream =
                Objects.requireNonNull(RecordedExpressionsTest.class.getResourceAsStream("facts.json"))) {
            suites = Json.mapper().readTree(stream);
        }
        return suites.valueStream().flatMap(suite -> {
            Type self = suite.path("dyn").booleanValue()
                    ? Type.DYN
                    : Objects.requireNonNull(Type.of(
                            Schema.read((ObjectNode) suite.get("schema")),
                            suite.path("root").booleanValue()));
            Declarations declarations = Declarations.none().with("self", self);
            return suite.get("facts")
                    .valueStream()
                    .map(testCase -> DynamicTest.dynamicTest(
                            testCase.get("expr").stringValue(),
                            () -> assertMatchesRecording(testCase, declarations, suite.get("self"))));
        });
    }

    private static void assertMatchesRecording(JsonNode testCase, Declarations declarations, JsonNode self) {
        Compilation compilation = Compiler.compile(testCase.get("expr").stringValue(), declarations);
        if (testCase.has("reject")) {
            assertThat(compilation)
                    .isEqualTo(new Compilation.Rejected(
                            Compilation.Stage.CHECK, testCase.get("reject").stringValue()));
            return;
        }
        if (testCase.has("plan")) {
            assertThat(compilation)
                    .isEqualTo(new Compilation.Rejected(
                            Compilation.Stage.PLAN, testCase.get("plan").stringValue()));
            return;
        }
        assertThat(compilation).isInstanceOf(Compilation.Compiled.class);
        Compilation.Compiled compiled = (Compilation.Compiled) compilation;
        Budget budget = Budget.perObject();
        Outcome outcome = compiled.program().evaluate(Map.of("self", self), budget);
        switch (outcome) {
            case Outcome.Failed(String message) ->
                assertThat(message).isEqualTo(testCase.path("error").asString());
            case Outcome.OverBudget ignored ->
                assertThat(Outcome.OverBudget.STOPPED)
                        .isEqualTo(testCase.path("error").asString());
            case Outcome.Result(Value value) -> {
                if (testCase.has("value")) {
                    assertThat(Json.text(value.toJson())).isEqualTo(Json.text(testCase.get("value")));
                } else if (testCase.path("text").asString().startsWith("?")) {
                    assertThat("?" + value.typeName())
                            .isEqualTo(testCase.get("text").stringValue());
                } else if (testCase.has("text")) {
                    // Go's JSON encoder omits a zero fraction.
                    assertThat(Json.text(value.toJson()).replaceAll("\\.0(?![0-9])", ""))
                            .isEqualTo(Json.text(Json.parse(testCase.get("text").stringValue())));
                }
                assertThat(testCase.has("error"))
                        .as("fails upstream with " + testCase.path("error"))
                        .isFalse();
            }
        }
        assertThat(Budget.PER_OBJECT - budget.remaining())
                .as("cost")
                .isEqualTo(testCase.path("cost").asLong());
        assertThat(compiled.estimate())
                .isEqualTo(new CostEstimate(
                        recordedCostEstimate(testCase.path("min")), recordedCostEstimate(testCase.path("max"))));
    }

    private static long recordedCostEstimate(JsonNode node) {
        return node.isMissingNode() ? 0 : node.bigIntegerValue().bitLength() > 63 ? Long.MAX_VALUE : node.asLong();
    }
}
