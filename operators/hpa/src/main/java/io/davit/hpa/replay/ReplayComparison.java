package io.davit.hpa.replay;

import io.davit.hpa.replay.ReplicaCurve.CurvePoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Compares the simulations of two specs under the same load.
 *
 * @param changedCurve null if only the current spec was simulated
 */
public record ReplayComparison(
        ReplicaCurve currentCurve, @Nullable ReplicaCurve changedCurve) {

    private static final int CHART_WIDTH = 96;
    private static final int CHART_HEIGHT = 14;

    /** Summarizes the effect of the change in one sentence. */
    public String summary() {
        if (changedCurve == null) {
            return String.format(
                    Locale.ROOT,
                    "The autoscaler would reverse %s, peak at %d replicas, use %.1f replica-hours, and be short of capacity for %s.",
                    pluralize(currentCurve.flapCount(), "scaling action"),
                    currentCurve.peakReplicas(),
                    currentCurve.replicaHours(),
                    formatDuration(currentCurve.underprovisionedTime()));
        }
        return String.format(
                Locale.ROOT,
                "With the change, the autoscaler would reverse %s instead of %d, peak at %d replicas instead of %d, use %.1f replica-hours instead of %.1f (%+.0f %%), and be short of capacity for %s instead of %s.",
                pluralize(changedCurve.flapCount(), "scaling action"),
                currentCurve.flapCount(),
                changedCurve.peakReplicas(),
                currentCurve.peakReplicas(),
                changedCurve.replicaHours(),
                currentCurve.replicaHours(),
                100 * (changedCurve.replicaHours() / Math.max(0.01, currentCurve.replicaHours()) - 1),
                formatDuration(changedCurve.underprovisionedTime()),
                formatDuration(currentCurve.underprovisionedTime()));
    }

    private static String pluralize(int count, String description) {
        return count + " " + description + (count == 1 ? "" : "s");
    }

    private static String formatDuration(Duration time) {
        if (time.toHours() >= 48) {
            return time.toHours() + " h";
        }
        return time.toSeconds() < 120 ? time.toSeconds() + " s" : time.toMinutes() + " min";
    }

    /** Renders the load and both curves as an ASCII chart. */
    public String toAsciiChart() {
        double max = maxValue();
        char[][] cells = new char[CHART_HEIGHT + 1][CHART_WIDTH];
        Arrays.stream(cells).forEach(row -> Arrays.fill(row, ' '));
        draw(cells, currentCurve, CurvePoint::requiredReplicas, max, '.');
        draw(cells, currentCurve, CurvePoint::replicas, max, '-');
        if (changedCurve != null) {
            draw(cells, changedCurve, CurvePoint::replicas, max, '+');
        }
        StringBuilder text = new StringBuilder();
        for (int row = CHART_HEIGHT; row >= 0; row--) {
            boolean isLabelled = row % 2 == 0;
            text.append(isLabelled ? String.format(Locale.ROOT, "%6.1f |", max * row / CHART_HEIGHT) : "       |")
                    .append(new String(cells[row]).stripTrailing())
                    .append('\n');
        }
        String end = formatDuration(currentCurve.duration());
        return text.append("       +")
                .append("-".repeat(CHART_WIDTH))
                .append("\n        0")
                .append(" ".repeat(CHART_WIDTH - 1 - end.length()))
                .append(end)
                .append("\n        . replicas needed for the load   - with the current spec")
                .append(changedCurve == null ? "" : "   + with the change   = with both")
                .append('\n')
                .toString();
    }

    private double maxValue() {
        return Math.max(
                Math.max(
                        Math.max(1, currentCurve.peakReplicas()),
                        changedCurve == null ? 0 : changedCurve.peakReplicas()),
                Math.ceil(currentCurve.points().stream()
                        .mapToDouble(CurvePoint::requiredReplicas)
                        .max()
                        .orElse(1)));
    }

    private static void draw(
            char[][] cells, ReplicaCurve curve, ToDoubleFunction<CurvePoint> value, double max, char sign) {
        List<CurvePoint> points = curve.points();
        for (int column = 0; column < CHART_WIDTH; column++) {
            int from = column * points.size() / CHART_WIDTH;
            int to = Math.max(from + 1, (column + 1) * points.size() / CHART_WIDTH);
            double highest = points.subList(from, Math.min(to, points.size())).stream()
                    .mapToDouble(value)
                    .max()
                    .orElse(0);
            int row = (int) Math.round(highest * CHART_HEIGHT / max);
            cells[row][column] = sign == '+' && cells[row][column] == '-' ? '=' : sign;
        }
    }

    /** Renders both curves as SVG. */
    public String toSvg() {
        double max = maxValue();
        List<String> lines = new ArrayList<>();
        lines.add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 1000 420\" font-family=\"sans-serif\" font-size=\"13\">");
        lines.add("<rect width=\"1000\" height=\"420\" fill=\"#fff\"/>");
        for (int part = 0; part <= 4; part++) {
            double y = 360 - 80.0 * part;
            lines.add(String.format(
                    Locale.ROOT,
                    "<path d=\"M50 %.0fH980\" stroke=\"#ddd\"/><text x=\"42\" y=\"%.0f\" text-anchor=\"end\">%.1f</text>",
                    y,
                    y + 4,
                    max * part / 4));
        }
        lines.add(svgPath(currentCurve, CurvePoint::requiredReplicas, max, "#999", "stroke-dasharray=\"2 3\""));
        lines.add(svgPath(currentCurve, CurvePoint::replicas, max, "#1f77b4", "stroke-width=\"2\""));
        if (changedCurve != null) {
            lines.add(svgPath(changedCurve, CurvePoint::replicas, max, "#d62728", "stroke-width=\"2\""));
        }
        lines.add("<text x=\"50\" y=\"380\">0</text><text x=\"980\" y=\"380\" text-anchor=\"end\">%s</text>"
                .formatted(formatDuration(currentCurve.duration())));
        lines.add("<text x=\"50\" y=\"405\" fill=\"#666\">replicas needed for the load</text>");
        lines.add("<text x=\"300\" y=\"405\" fill=\"#1f77b4\">with the current spec</text>");
        if (changedCurve != null) {
            lines.add("<text x=\"500\" y=\"405\" fill=\"#d62728\">with the change</text>");
        }
        lines.add("</svg>");
        return String.join("\n", lines) + "\n";
    }

    private static String svgPath(
            ReplicaCurve curve, ToDoubleFunction<CurvePoint> value, double max, String color, String style) {
        StringBuilder path = new StringBuilder();
        int size = curve.points().size();
        double last = -1;
        for (int i = 0; i < size; i++) {
            double now = value.applyAsDouble(curve.points().get(i));
            if (now != last) {
                double x = 50 + 930.0 * i / size;
                double y = 360 - 320 * now / max;
                path.append(String.format(Locale.ROOT, i == 0 ? "M%.1f %.1f" : "H%.1fV%.1f", x, y));
                last = now;
            }
        }
        return "<path d=\"%sH980\" fill=\"none\" stroke=\"%s\" %s/>".formatted(path, color, style);
    }
}
