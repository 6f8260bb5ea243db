package io.davit.model.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class UnicodeTest {

    /** Bytes are written as Latin-1 characters. Go would replace each byte of a malformed character. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"\\ud83d\"|\uFFFD",
                "\"\\ud83d\\ud83c\\udf89\"|\uFFFD\uD83C\uDF89",
                "\"\\ud83dA\"|\uFFFDA",
                "\"\\ud83d\\u0041\"|\uFFFDA",
                "\"\\udf89\\ud83c\"|\uFFFD\uFFFD",
                "\"\\uD83C\\uDF89\"|\uD83C\uDF89",
                "\"\\\\ud83d\"|\\ud83d",
                "\"\\\"\\ud83d\\\"\"|\"\uFFFD\"",
                "\"\u00ff\u00fe\"|\uFFFD\uFFFD",
                "\"\u00e2\u0082\"|\uFFFD",
                "\"\u00e2\u0082x\"|\uFFFDx",
                "\"\u00ed\u00a0\u00bd\"|\uFFFD",
                "\"\u00c0\u0080\"|\uFFFD\uFFFD",
                "\"\u00f4\u0090\u0080\u0080\"|\uFFFD\uFFFD\uFFFD\uFFFD",
                "\"\u00f0\u009f\u008e\"|\uFFFD",
                "\"\u00f0\u009f\u008e\u00f0\u009f\u008e\u0089\"|\uFFFD\uD83C\uDF89"
            })
    void replacesInvalidUnicode(String json, String text) {
        byte[] bytes = json.getBytes(StandardCharsets.ISO_8859_1);
        assertThat(Json.parse(Unicode.json(bytes)).stringValue()).isEqualTo(text);
        byte[] object = ("{" + json + ":{}}").getBytes(StandardCharsets.ISO_8859_1);
        assertThat(Json.parse(Unicode.json(object)).propertyNames()).containsExactly(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void rejectsJsonWithAByteOrderMark(String encoding) {
        byte[] bytes = "\uFEFF{}".getBytes(Charset.forName(encoding));
        assertThatThrownBy(() -> JsonDocument.read(Unicode.json(bytes)))
                .hasMessageContaining("looking for beginning of value");
    }

    @Test
    void doesNotCopyValidInput() {
        byte[] json = "{\"a\":\"\\n\\u00e9 \u00e9\uD83C\uDF89\\\\\"}".getBytes(StandardCharsets.UTF_8);
        assertThat(Unicode.json(json)).isSameAs(json);
        String text = "\u00e9\uD83C\uDF89";
        assertThat(Unicode.text(text)).isSameAs(text);
    }

    @Test
    void randomStringsRoundTripAfterSanitizing() {
        List<String> parts = List.of(
                "\\ud83d", "\\udf89", "\\", "\\\\", "u", "d83d", "\u00f0\u009f", "\u008e\u0089", "\u00ff", "a", "\\n");
        Random random = new Random(7);
        for (int i = 0; i < 20_000; i++) {
            ByteArrayOutputStream json = new ByteArrayOutputStream();
            json.write('"');
            for (int length = random.nextInt(8); length > 0; length--) {
                json.writeBytes(parts.get(random.nextInt(parts.size())).getBytes(StandardCharsets.ISO_8859_1));
            }
            json.write('"');
            assertRoundTrips(Unicode.json(json.toByteArray()));
        }
    }

    private static void assertRoundTrips(byte[] json) {
        JsonNode read;
        try {
            read = JsonDocument.read(json).root();
        } catch (io.davit.model.error.ApiException e) {
            return;
        }
        String text = read.stringValue();
        assertThat(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8))
                .isEqualTo(text);
        assertThat(Unicode.text(text)).isSameAs(text);
    }
}
