package io.davit.hpa.replay;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.davit.hpa.recording.LoadSeries;
import io.davit.hpa.recording.LoadSeries.Point;
import io.davit.model.internal.TextDecoder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reads a load from CSV as Grafana and spreadsheets export it. The time is the column of timestamps, or else the first. The others hold the total
 * usage for each metric, and are matched by their headings or else by their order.
 */
final class LoadCsvParser {

    /** The comma comes last, because the other formats use it as a decimal separator. */
    private static final List<Character> DELIMITERS = List.of('\t', ';', '|', ',');

    private static final Duration MAX_DURATION = Duration.ofDays(366);

    private final char delimiter;
    private final List<Row> rows;

    private record Row(int line, List<String> cells) {

        String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }

        boolean isData() {
            return cells.size() > 1 && TimeColumnParser.isTime(cell(0));
        }
    }

    private LoadCsvParser(char delimiter, List<Row> rows) {
        this.delimiter = delimiter;
        this.rows = rows;
    }

    /**
     * @param metrics the {@linkplain LoadSeries#metricId metrics} of the spec, in order
     * @param requests the per-pod request by metric
     */
    static Map<String, LoadSeries> read(byte[] content, List<String> metrics, Map<String, Long> requests) {
        String text = decode(content).replaceFirst("^\"?sep=.\"?", "");
        LoadCsvParser best = null;
        ReplayException malformed = null;
        for (char delimiter : DELIMITERS) {
            try {
                LoadCsvParser file = new LoadCsvParser(delimiter, parseRows(text, delimiter));
                best = file.dataRowCount() > (best == null ? 0 : best.dataRowCount()) ? file : best;
            } catch (IOException e) {
                malformed = delimiter != ','
                        ? null
                        : new ReplayException("the load is not valid CSV: "
                                + String.valueOf(e.getMessage())
                                        .lines()
                                        .findFirst()
                                        .orElse(""));
            }
        }
        if (best == null) {
            throw malformed != null
                    ? malformed
                    : new ReplayException(
                            text.isBlank()
                                    ? "the load is empty"
                                    : "the load has no line with " + TimeColumnParser.EXPECTED_FORMATS
                                            + " and a value");
        }
        return best.toLoads(metrics, requests);
    }

    private static String decode(byte[] content) {
        try {
            return TextDecoder.decode(content);
        } catch (IOException ignored) {
            throw new ReplayException("the load is not in UTF-8: save it again with this encoding");
        }
    }

    /** Returns the rows without comments, blank rows and blank margins. */
    private static List<Row> parseRows(String text, char delimiter) throws IOException {
        List<Row> rows = new ArrayList<>();
        try (CsvParser parser = new CsvFactory().createParser(text)) {
            parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(delimiter));
            while (parser.nextToken() == JsonToken.START_ARRAY) {
                List<String> cells = new ArrayList<>();
                int line = parser.currentLocation().getLineNr();
                while (parser.nextToken() == JsonToken.VALUE_STRING) {
                    cells.add(parser.getText().replaceAll("\\h", " ").strip().replaceFirst("^\"(.*)\"$", "$1"));
                }
                while (!cells.isEmpty() && cells.getLast().isEmpty()) {
                    cells.removeLast();
                }
                if (!cells.isEmpty() && !cells.getFirst().startsWith("#")) {
                    rows.add(new Row(line, cells));
                }
            }
        }
        while (!rows.isEmpty() && rows.stream().allMatch(row -> row.cell(0).isEmpty())) {
            rows.replaceAll(row ->
                    new Row(row.line(), row.cells().subList(1, row.cells().size())));
        }
        return withTimeColumnFirst(rows);
    }

    private static List<Row> withTimeColumnFirst(List<Row> rows) {
        int time = rows.isEmpty()
                ? 0
                : TimeColumnParser.indexOfTimestamp(rows.getLast().cells());
        for (Row row : rows) {
            if (time < row.cells().size()) {
                Collections.rotate(row.cells().subList(0, time + 1), 1);
            }
        }
        return rows;
    }

    private long dataRowCount() {
        return rows.stream().filter(Row::isData).count();
    }

    private Map<String, LoadSeries> toLoads(List<String> metrics, Map<String, Long> requests) {
        // A row with a mistyped time is an error, not a title.
        List<Row> preamble = rows.stream()
                .takeWhile(row -> !row.isData()
                        && !(row.cell(0).matches("\\d.*") && row.cell(1).matches("\\d.*")))
                .toList();
        List<String> headings =
                preamble.isEmpty() ? List.of() : preamble.getLast().cells();
        List<Row> data = rows.stream()
                .skip(preamble.size())
                .filter(row -> !row.cells().equals(headings))
                .toList();
        List<Integer> columns = matchColumns(headings, metrics, data);
        TimeColumnParser times = new TimeColumnParser(
                headings.isEmpty() ? "" : headings.getFirst(),
                data.stream().map(row -> row.cell(0)).toList());
        LoadValueParser values = new LoadValueParser(
                delimiter,
                data.stream().flatMap(row -> columns.stream().map(row::cell)).toList());
        Map<String, LoadSeries> loads = new LinkedHashMap<>();
        for (int index = 0; index < metrics.size(); index++) {
            String metric = metrics.get(index);
            loads.put(
                    metric,
                    new LoadSeries(
                            requests.getOrDefault(metric, 0L),
                            parsePoints(metric, data, columns.get(index), times, values)));
        }
        checkTimeSpan(loads.values().stream()
                .flatMap(load -> load.points().stream())
                .map(Point::timestamp)
                .sorted()
                .toList());
        return loads;
    }

    private static List<Integer> matchColumns(List<String> headings, List<String> metrics, List<Row> data) {
        List<String> lowerCase = headings.stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT))
                .toList();
        List<Integer> namedColumns = metrics.stream()
                .map(metric -> metric.toLowerCase(Locale.ROOT))
                .map(metric -> Math.max(
                        lowerCase.indexOf(metric), lowerCase.indexOf(metric.substring(metric.indexOf('/') + 1))))
                .toList();
        boolean areNamed =
                namedColumns.stream().filter(column -> column > 0).distinct().count() == metrics.size();
        int width = areNamed ? headings.size() : metrics.size() + 1;
        Row widest =
                Collections.max(data, Comparator.comparingInt(row -> row.cells().size()));
        if (widest.cells().size() > width || (!areNamed && widest.cells().size() < width)) {
            throw new ReplayException(
                    "line %d of the load has %d columns: expected a time and one column for each of %s"
                            .formatted(widest.line(), widest.cells().size(), metrics));
        }
        return areNamed ? namedColumns : IntStream.range(1, width).boxed().toList();
    }

    /** A missing value leaves the previous one in effect. */
    private static List<Point> parsePoints(
            String metric, List<Row> data, int column, TimeColumnParser times, LoadValueParser values) {
        List<Point> points = new ArrayList<>();
        for (Row row : data) {
            try {
                Instant time = times.parse(row.cell(0));
                values.parseMilli(row.cell(column)).ifPresent(milli -> points.add(new Point(time, milli)));
            } catch (IllegalArgumentException e) {
                throw new ReplayException("line %d of the load has \"%s,%s\": %s"
                        .formatted(row.line(), row.cell(0), row.cell(column), e.getMessage()));
            }
        }
        if (points.isEmpty()) {
            throw new ReplayException("the load has no value for " + metric);
        }
        points.sort(Comparator.comparing(Point::timestamp));
        return points;
    }

    private static void checkTimeSpan(List<Instant> times) {
        Duration length = Duration.between(times.getFirst(), times.getLast());
        if (length.compareTo(MAX_DURATION) > 0) {
            throw new ReplayException(
                    "the load spans %d days, but at most %d can be simulated: check that all times have the same unit"
                            .formatted(length.toDays(), MAX_DURATION.toDays()));
        }
        if (length.isPositive() && length.compareTo(Simulation.SYNC_PERIOD) < 0) {
            throw new ReplayException(
                    "the load spans only %d ms, less than one evaluation period: numbers in the first column are read as seconds, so format dates as 2026-01-31 12:00:00"
                            .formatted(length.toMillis()));
        }
    }
}
