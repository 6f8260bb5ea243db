package io.davit.model.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HtmlEscapesTest {

    @Test
    void escapesLikeGo() {
        String text = "a<b>&'\u2028\u2029\u2030é/😀";
        byte[] written = Json.bytes(Json.object().put("x", text));

        assertThat(new String(written, StandardCharsets.UTF_8))
                .isEqualTo("{\"x\":\"a\\u003cb\\u003e\\u0026'\\u2028\\u2029\u2030é/😀\"}");
        assertThat(Json.parse(written).path("x").asString()).isEqualTo(text);
    }

    /** Jackson writes a long string in segments, which may end within a surrogate pair. */
    @Test
    void escapesLongNamesAndValuesAlike() {
        String text = "<\u2028\né😀a".repeat(20_000);
        String escaped = "\\u003c\\u2028\\né😀a".repeat(20_000);

        assertThat(new String(Json.bytes(Json.object().put(text, text)), StandardCharsets.UTF_8))
                .isEqualTo("{\"%s\":\"%s\"}", escaped, escaped);
    }
}
