package io.davit.hpa.prometheus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The samples of one metric in the Prometheus text format.
 *
 * @param isCounter whether the metric is a counter, whose rate is used
 * @see <a href="https://prometheus.io/docs/instrumenting/exposition_formats/#text-based-format">Text-based format</a>
 */
record PrometheusText(boolean isCounter, List<Value> values) {

    private static final List<String> FAMILY_SUFFIXES = List.of("_total", "_count", "_sum", "_bucket");
    private static final Set<String> CUMULATIVE_TYPES = Set.of("counter", "histogram", "summary");
    private static final String TYPE_LINE_PREFIX = "# TYPE ";

    record Value(Map<String, String> labels, double number) {}

    static PrometheusText parse(String exposition, String metric) {
        String family = FAMILY_SUFFIXES.stream()
                .filter(metric::endsWith)
                .findFirst()
                .map(suffix -> metric.substring(0, metric.length() - suffix.length()))
                .orElse(metric);
        boolean counter = false;
        List<Value> values = new ArrayList<>();
        for (String line : exposition.lines().toList()) {
            if (line.startsWith(TYPE_LINE_PREFIX)) {
                String[] typeFields =
                        line.substring(TYPE_LINE_PREFIX.length()).strip().split("\\s+");
                counter |= typeFields.length > 1
                        && (typeFields[0].equals(metric) && typeFields[1].equals("counter")
                                || !family.equals(metric)
                                        && typeFields[0].equals(family)
                                        && CUMULATIVE_TYPES.contains(typeFields[1]));
            } else if (isSampleOf(line, metric)) {
                values.add(new LineParser(line, metric.length()).parseValue());
            }
        }
        return new PrometheusText(counter, values);
    }

    private static boolean isSampleOf(String line, String metric) {
        return line.startsWith(metric)
                && line.length() > metric.length()
                && " \t{".indexOf(line.charAt(metric.length())) >= 0;
    }

    /** Parses the part of a line after the metric name. */
    private static final class LineParser {

        private final String text;
        private int position;

        LineParser(String text, int position) {
            this.text = text;
            this.position = position;
        }

        Value parseValue() {
            Map<String, String> labels = new HashMap<>();
            if (text.charAt(position) == '{') {
                position++;
                while (position < text.length() && text.charAt(position) != '}') {
                    parseLabel(labels);
                }
                position++;
            }
            String[] rest =
                    text.substring(Math.min(position, text.length())).strip().split("\\s+");
            return new Value(labels, PrometheusApi.parseNumber(rest[0]));
        }

        /** Parses {@code name="value"} and a trailing comma. */
        private void parseLabel(Map<String, String> labels) {
            int equals = text.indexOf('=', position);
            if (equals < 0) {
                position = text.length();
                return;
            }
            String name = text.substring(position, equals).strip();
            int quote = text.indexOf('"', equals);
            if (quote < 0) {
                position = text.length();
                return;
            }
            position = quote + 1;
            StringBuilder value = new StringBuilder();
            while (position < text.length() && text.charAt(position) != '"') {
                char next = text.charAt(position++);
                if (next == '\\' && position < text.length()) {
                    char escaped = text.charAt(position++);
                    next = escaped == 'n' ? '\n' : escaped;
                }
                value.append(next);
            }
            position++;
            while (position < text.length() && ", ".indexOf(text.charAt(position)) >= 0) {
                position++;
            }
            labels.put(name, value.toString());
        }
    }
}
