package io.davit.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationFlagTest {

    @ParameterizedTest
    @CsvSource({"0,PT0S", "1h30m,PT90M", "7d,P7D", "1.5d,PT36H", "1d12h,PT36H"})
    void acceptsTheUnitsOfKubernetesAndDays(String text, Duration expected) {
        assertThat(DurationFlag.parse("--ttl", text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7", "d", "-7d", "7days", "999999d"})
    void rejectsAnythingElse(String text) {
        assertThatThrownBy(() -> DurationFlag.parse("--ttl", text))
                .hasMessage("--ttl must be a duration such as 30s, 12h or 7d, not " + text);
    }
}
