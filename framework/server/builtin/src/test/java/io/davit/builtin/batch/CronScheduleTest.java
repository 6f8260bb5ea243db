package io.davit.builtin.batch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"* * * * *", "*/5 0-6/2 1,15 JAN-mar mon", "@daily", "@every 1h30m", "TZ=Europe/Berlin 0 4 * * *"
            })
    void takesWhatCronTakes(String schedule) {
        assertThat(CronSchedule.problem(schedule)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''| empty spec string",
                "* * * *| expected exactly 5 fields, found 4: [* * * *]",
                "60 * * * *| end of range (60) above maximum (59): 60",
                "* * 0 * *| beginning of range (0) below minimum (1): 0",
                "5-1 * * * *| beginning of range (5) beyond end of range (1): 5-1",
                "*/0 * * * *| step of range should be a positive number: */0",
                "1-2-3 * * * *| too many hyphens: 1-2-3",
                "1/2/3 * * * *| too many slashes: 1/2/3",
                "@never| unrecognized descriptor: @never",
            })
    void saysWhatIsWrong(String schedule, String problem) {
        assertThat(CronSchedule.problem(schedule)).isEqualTo(problem);
    }

    @Test
    void quotesWhatIsNoNumber() {
        assertThat(CronSchedule.problem("x * * * *"))
                .isEqualTo("failed to parse int from x: strconv.Atoi: parsing \"x\": invalid syntax");
    }
}
