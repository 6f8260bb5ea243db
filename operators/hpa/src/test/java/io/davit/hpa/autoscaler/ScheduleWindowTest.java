package io.davit.hpa.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.autoscaling.Autoscaler;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleWindowTest {

    /** March 23 is a Monday. On March 29, Berlin's clocks jump from 02:00 to 03:00. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 0 * * 1-5                | 0 0 * * 2-6                | 23T00:00 24T00:00 25T12:00 27T23:59 | 22T23:59 28T00:00
            0 0 * * 1,3                | 0 0 * * *                  | 23T00:00 25T23:59                   | 24T00:00 26T12:00
            0 8-18 * * *               | 0 18 * * *                 | 23T08:00 23T17:59                   | 23T18:00 24T07:59
            15 2 * * *                 | 45 2 * * *                 | 29T03:00 29T03:29 30T02:15          | 29T01:59 29T03:30 30T03:00
            0 2 * * *                  | 0 3 * * *                  | 29T03:00 29T03:59                   | 29T04:00
            0 1 * * *                  | 30 2 * * *                 | 29T01:59                            | 29T03:00
            15 2 * * 1                 | 45 2 * * 1                 | 30T02:15                            | 29T03:00
            TZ=Europe/London 0 1 * * * | TZ=Europe/London 9 1 * * * | 29T03:08 30T02:00                   | 29T03:09 30T01:00
            """)
    void isOpenWhenItsAuthorExpectsIt(String start, String end, String open, String closed) {
        ScheduleWindow window = ScheduleWindow.of(new Autoscaler.Schedule(start, end, "Europe/Berlin", 1));
        Predicate<String> isOpen = time -> window.isOpen(LocalDateTime.parse("2026-03-" + time)
                .atZone(ZoneId.of("Europe/Berlin"))
                .toInstant());

        assertThat(open.split(" ")).allMatch(isOpen);
        assertThat(closed.split(" ")).noneMatch(isOpen);
    }
}
