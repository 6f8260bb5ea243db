package io.davit.kinds.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import java.time.OffsetDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FastTimestampParserTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2024-02-29T23:59:58Z",
                "0001-01-01T00:00:00Z",
                "2026-03-04T05:06:07.123456Z",
                "2026-03-04T05:06:07+02:00"
            })
    void matchesTheJdkParser(String time) {
        assertThat(FastTimestampParser.parse(time))
                .isEqualTo(OffsetDateTime.parse(time).toInstant());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-02-29T00:00:00Z", "2026-01-01T24:00:00Z", "2026-01-01T+1:00:00Z", "yesterday"})
    void rejectsInvalidTimestamps(String time) {
        assertThatThrownBy(() -> FastTimestampParser.parse(time)).isInstanceOf(DateTimeException.class);
    }
}
