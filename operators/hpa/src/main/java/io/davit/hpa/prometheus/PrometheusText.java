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

    private static final List<String> SUFFIXES = List.of("_total", "_count", "_sum", "_bucket");
    private static final Set<String> GROWING = Set.of("counter", "histogram", "summary");
    private static final String TYPE = "# TYPE ";

    record Value(Map<String, String> labels, double number) {}

    static PrometheusText of(String page, String metric) {
        String family = SUFFIXES.stream()
                .filter(metric::endsWith)
                .findFirst()
                .map(suffix -> metric.substring(0, metric.length() - suffix.length()))
                .orElse(metric);
        boolean counter = false;
        List<Value> values = new ArrayList<>();
        for (String line : page.lines().toList()) {
            if (line.startsWith(TYPE)) {
                String[] typeFields = line.substring(TYPE.length()).strip().split("\\s+");
                counter |= typeFields.length > 1
                        && (typeFields[0].equals(metric) && typeFields[1].equals("counter")
                                || !family.equals(metric)
                                        && typeFields[0].equals(family)
                                        && GROWING.contains(typeFields[1]));
            } else if (isOf(line, metric)) {
                values.add(new Line(line, metric.length()).value());
            }
        }
        return new PrometheusText(counter, values);
    }

    private static boolean isOf(String line, String metric) {
        return line.startsWith(metric)
                && line.length() > metric.length()
                && " \t{".indexOf(line.charAt(metric.length())) >= 0;
    }

    /** Parses the part of a line after the metric name. */
    private static final class Line {

        private final String text;
        private int at;

        Line(String text, int at) {
            this.text = text;
            this.at = at;
        }

        Value value() {
            Map<String, String> labels = new HashMap<>();
            if (text.charAt(at) == '{') {
                at++;
                while (at < text.length() && text.charAt(at) != '}') {
                    label(labels);
                }
                at++;
            }
            String[] rest = text.substring(Math.min(at, text.length())).strip().split("\\s+");
            return new Value(labels, PrometheusApi.number(rest[0]));
        }

        /** Parses {@code name="value"} and a trailing comma. */
        private void label(Map<String, String> labels) {
            int equals = text.indexOf('=', at);
            if (equals < 0) {
                at = text.length();
                return;
            }
            String name = text.substring(at, equals).strip();
            int quote = text.indexOf('"', equals);
            if (quote < 0) {
                at = text.length();
                return;
            }
            at = quote + 1;
            StringBuilder value = new StringBuilder();
            while (at < text.length() && text.charAt(at) != '"') {
                char next = text.charAt(at++);
                if (next == '\\' && at < text.length()) {
                    char escaped = text.charAt(at++);
                    next = escaped == 'n' ? '\n' : escaped;
                }
                value.append(next);
            }
            at++;
            while (at < text.length() && ", ".indexOf(text.charAt(at)) >= 0) {
                at++;
            }
            labels.put(name, value.toString());
        }
    }
}
