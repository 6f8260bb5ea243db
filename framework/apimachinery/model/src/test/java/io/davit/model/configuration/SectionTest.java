package io.davit.model.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SectionTest {

    private enum Level {
        LOW,
        HIGH
    }

    @Test
    void readsValuesAndDefaultsAbsentFields() {
        String errors = collectErrors("""
                {"kind": "K", "apiVersion": "v1", "level": "HIGH", "names": ["a", "b"], "on": true, "inner": [{"x": ""}],
                    "size": 8, "large": "8Gi", "labels": {"a/b": "c"}}
                """, root -> {
            root.requireKind("K", "v1", "v1beta1");
            assertThat(root.requiredChoice("level", Level.values())).isEqualTo(Level.HIGH);
            assertThat(root.texts("names")).containsExactly("a", "b");
            assertThat(root.flag("on")).isTrue();
            assertThat(root.flag("off", true)).isTrue();
            assertThat(root.sections("inner").getFirst().textOrNull("x")).isEmpty();
            assertThat(root.sections("inner").getFirst().textOrNull("y")).isNull();
            assertThat(root.section("missing").text("x")).isEmpty();
            assertThat(root.textOrNumber("size") + root.textOrNumber("large")).isEqualTo("88Gi");
            assertThat(root.textsByName("labels")).isEqualTo(Map.of("a/b", "c"));
        });

        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"level": "high"}  | level: Unsupported value: "high": supported values: "LOW", "HIGH"
            {"names": []}      | level: Required value
            {"level": 4711}    | level: Invalid value: must be a string, not a number; put it in quotes
            {"level": "LOW", "names": "s3cret"}     | names: Invalid value: must be a list, not a string
            {"level": "LOW", "names": ["a", {}]}    | names[1]: Invalid value: must be a string, not an object
            {"level": "LOW", "inner": {"on": "no"}} | inner.on: Invalid value: must be true or false, not a string
            {"level": "LOW", "inner": []}           | inner: Invalid value: must be an object, not a list
            {"level": "LOW", "name": "a"}           | name: Forbidden: unknown field; known fields are inner, level, names
            """)
    void reportsErrorsWithFieldPath(String json, String error) {
        assertThat(collectErrors(json, root -> {
                    root.requiredChoice("level", Level.values());
                    root.texts("names");
                    root.section("inner").flag("on");
                }))
                .isEqualTo(error);
    }

    @Test
    void reportsAnUnexpectedKind() {
        assertThat(collectErrors("{\"kind\": \"Pod\"}", root -> root.requireKind("Policy", "a/v1")))
                .isEqualTo("apiVersion: Unsupported value: \"\": supported values: \"a/v1\";"
                        + " kind: Unsupported value: \"Pod\": supported values: \"Policy\"");
    }

    private static String collectErrors(String json, Consumer<Section> reader) {
        FieldErrors errors = new FieldErrors();
        Section root = new Section(Json.parseObject(json.getBytes(StandardCharsets.UTF_8)), FieldPath.root(), errors);
        reader.accept(root);
        root.end();
        return errors.inOneLine();
    }
}
