package io.davit.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class TimestampTest {

    @Test
    void writesAndReadsMicroseconds() throws UnreadableException {
        String text = Timestamp.micros(Instant.parse("2026-01-02T03:04:05.000006789Z"));

        assertThat(text).isEqualTo("2026-01-02T03:04:05.000006Z");
        assertThat(Timestamp.parse(text, Timestamp.Form.MICROS).instant())
                .isEqualTo(Instant.parse("2026-01-02T03:04:05.000006Z"));
    }
}
