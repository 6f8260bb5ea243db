package io.davit.hpa.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.hpa.recording.LoadSeries;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoadCsvParserTest {

    private static final List<String> QUEUE_METRIC_IDS = List.of("External/queue");

    /** Returns the points as seconds since the first one, and milli-units. */
    private static String read(byte[] content, List<String> metrics) {
        List<LoadSeries.Point> points = LoadCsvParser.read(content, metrics, Map.of())
                .getOrDefault("External/queue", LoadSeries.NONE)
                .points();
        return points.stream()
                .map(point -> Duration.between(points.getFirst().timestamp(), point.timestamp())
                                .toSeconds() + "=" + point.milliValue())
                .collect(Collectors.joining(" "));
    }

    private static String read(String text) {
        return read(text.getBytes(StandardCharsets.UTF_8), QUEUE_METRIC_IDS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0,1234.5\n1800,12",
                "\"Time\",\"queue\"\n1772359200000,1234.5\n1772361000000,12\n",
                "1772359200000000000,1234500m\n1772361000000000000,12",
                "1772359200.5,1.2345e3\n1772361000.5,12",
                "\uFEFFsep=;\r\nTime;queue\r\n01.03.2026 23:45;1.234,5\r\n02.03.2026 00:15;12\r\n",
                "Queue length\n\nTime,jobs,\n2026-03-01 10:30:00,12,\n,,\n2026-03-01 10:00:00,\"1,234.5\",\n",
                "2026-03-01T10:00:00.123Z\t1234.5\n2026-03-01T10:10:00.123Z\tNaN\n2026-03-01T11:30:00.123+01:00\t12",
                "queue,Time\n1234.5,2026-03-01 10:00\n12,2026-03-01 10:30",
                "3/1/2026 11:45 AM,1234.5\n3/1/2026 12:15 PM,12",
                "minutes,other,queue\n0,1,1234.5\n15,2,\n30,3,12"
            })
    void parsesCommonCsvTimeAndNumberFormats(String text) {
        assertThat(read(text)).isEqualTo("0=1234500 1800=12000");
        assertThat(read(text.replace("\uFEFF", "").getBytes(StandardCharsets.UTF_16), QUEUE_METRIC_IDS))
                .isEqualTo(read(text));
    }

    @Test
    void rejectsAnEncodingThatTheFileDoesNotName() {
        byte[] content = "Zeit;Länge\n0;5\n60;6".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> read(content, QUEUE_METRIC_IDS))
                .isInstanceOf(ReplayException.class)
                .hasMessage("the load is not in UTF-8: save it again with this encoding");
    }

    @Test
    void matchesColumnsByTheirHeadings() {
        byte[] content = "time,queue,cpu\n0,5,1\n60,6,2".getBytes(StandardCharsets.UTF_8);

        assertThat(read(content, List.of("Resource/cpu", "External/queue"))).isEqualTo("0=5000 60=6000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0,1~noon,2                           | line 2 of the load has "noon,2": expected a time
            time,queue~~0,1~60,-2                | line 4 of the load has "60,-2": expected a non-negative quantity
            0,1,2                                | has 3 columns: expected a time and one column for each of [External/queue]
            0;1,234~60;5                         | may be a fraction or have a thousands separator
            1/2/2026 10:00,1~2/2/2026 10:00,2    | the order of day and month is ambiguous
            1.77236E+12,1~1.77236E+12,2          | the time has been rounded
            46082.41,1~46082.43,2                | less than one evaluation period
            0,1~1772359200,2                     | at most 366 can be simulated
            time,queue                           | the load has no line with a time
            """)
    void rejectsInvalidOrAmbiguousFiles(String lines, String message) {
        assertThatThrownBy(() -> read(lines.replace('~', '\n')))
                .isInstanceOf(ReplayException.class)
                .hasMessageContaining(message);
    }
}
