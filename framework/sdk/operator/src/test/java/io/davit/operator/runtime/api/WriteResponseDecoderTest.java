package io.davit.operator.runtime.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

class WriteResponseDecoderTest {

    private final WriteResponseDecoder<String> decoder =
            new WriteResponseDecoder<>((source, offset, length) -> new String(source, offset, length, UTF_8));

    private String decode(String json) {
        try {
            return decoder.decode(json.getBytes(UTF_8), 0, json.length());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void reusesTheResponseOnlyForAnIdenticalEvent() {
        String response = decoder.trackWrite(() -> decode("[1]\n"));

        assertThat(decode("[2]")).isEqualTo("[2]");
        assertThat(decode("[1]")).isSameAs(response);
        assertThat(decoder.expectsOwnWriteEvent()).isFalse();
    }

    @Test
    void reusesWatchEventThatArrivesBeforeResponse() {
        decoder.trackWrite(() -> {
            String event = decode("[1]");
            assertThat(decode("[1]\n")).isSameAs(event);
            return event;
        });

        assertThat(decoder.expectsOwnWriteEvent()).isFalse();
    }

    @Test
    void evictsUnmatchedWriteResponsesAtSizeLimit() {
        String response = decoder.trackWrite(() -> decode("[1]"));
        decoder.trackWrite(() -> decode("1".repeat(WriteResponseDecoder.MAX_CACHED_BYTES)));

        assertThat(decode("[1]")).isNotSameAs(response);
    }
}
