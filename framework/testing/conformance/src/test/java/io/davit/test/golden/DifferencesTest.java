package io.davit.test.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DifferencesTest {

    @Test
    void findsNoDifferenceBetweenEqualResponses() {
        assertThat(differences("{\"a\":1,\"b\":[1.0,null]}", "{\"b\":[1,null],\"a\":1.0}"))
                .isEmpty();
    }

    @Test
    void reportsThePathOfADifference() {
        assertThat(differences("{\"a\":[{\"b\":1}]}", "{\"a\":[{\"b\":\"1\"}]}"))
                .containsExactly(".a[0].b: want 1, got \"1\"");
    }

    @Test
    void reportsMissingAndUnexpectedFields() {
        assertThat(differences("{\"a\":1,\"x\":\"<any>\"}", "{\"b\":2}"))
                .containsExactly(".a: missing, want 1", ".b: not expected, got 2");
    }

    @Test
    void comparesListsByIndexAndLength() {
        assertThat(differences("[1,2]", "[2]")).containsExactly(": want 2 elements, got 1: [2]", "[0]: want 1, got 2");
    }

    @Test
    void theWildcardMatchesAnyValue() {
        assertThat(differences("{\"a\":\"<any>\"}", "{\"a\":{\"deep\":true}}")).isEmpty();
    }

    @Test
    void matchesAnyClientErrorAgainst4xx() {
        assertThat(differences("{\"code\":\"4xx\"}", "{\"code\":422,\"body\":{}}"))
                .isEmpty();
        assertThat(differences("{\"code\":\"4xx\"}", "{\"code\":500}")).containsExactly(".code: want a 4xx, got 500");
    }

    @Test
    void ignoresMessagesWhenConfigured() {
        assertThat(differences("{\"message\":\"a\"}", "{\"message\":\"b\"}")).hasSize(1);
        assertThat(Differences.between(
                        Json.parse("{\"message\":\"a\"}"), Json.parse("{\"message\":\"b\"}"), Set.of("message")))
                .isEmpty();
    }

    private static List<String> differences(String expected, String actual) {
        return Differences.between(Json.parse(expected), Json.parse(actual), Set.of());
    }
}
