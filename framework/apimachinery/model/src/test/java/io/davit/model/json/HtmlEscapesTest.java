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

    @Test
    void returnsTheSameArrayIfNothingNeedsEscaping() {
        byte[] plain = "{\"x\":\"\u2030\u20AC\"}".getBytes(StandardCharsets.UTF_8);
        assertThat(HtmlEscapes.escapeJson(plain)).isSameAs(plain);
    }
}
