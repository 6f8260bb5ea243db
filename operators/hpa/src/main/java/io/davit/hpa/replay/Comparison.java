package io.davit.hpa.replay;

import io.davit.hpa.replay.Curve.CurvePoint;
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
 * @param changed null if only the current spec was simulated
 */
public record Comparison(Curve current, @Nullable Curve changed) {

    private static final int WIDTH = 96;
    private static final int HEIGHT = 14;

    /** Summarizes the effect of the change in one sentence. */
    public String summary() {
        if (changed == null) {
            return String.format(
                    Locale.ROOT,
                    "The autoscaler would reverse %s, peak at %d replicas, use %.1f replica-hours, and be short of capacity for %s.",
                    pluralize(current.flapCount(), "scaling action"),
                    current.peak(),
                    current.replicaHours(),
                    formatDuration(current.underprovisionedTime()));
        }
        return String.format(
                Locale.ROOT,
                "With the change, the autoscaler would reverse %s instead of %d, peak at %d replicas instead of %d, use %.1f replica-hours instead of %.1f (%+.0f %%), and be short of capacity for %s instead of %s.",
                pluralize(changed.flapCount(), "scaling action"),
                current.flapCount(),
                changed.peak(),
                current.peak(),
                changed.replicaHours(),
                current.replicaHours(),
                100 * (changed.replicaHours() / Math.max(0.01, current.replicaHours()) - 1),
                formatDuration(changed.underprovisionedTime()),
                formatDuration(current.underprovisionedTime()));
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
    public String text() {
        double max = maxValue();
        char[][] cells = new char[HEIGHT + 1][WIDTH];
        Arrays.stream(cells).forEach(row -> Arrays.fill(row, ' '));
        draw(cells, current, CurvePoint::load, max, '.');
        draw(cells, current, CurvePoint::replicas, max, '-');
        if (changed != null) {
            draw(cells, changed, CurvePoint::replicas, max, '+');
        }
        StringBuilder text = new StringBuilder();
        for (int row = HEIGHT; row >= 0; row--) {
            boolean isLabelled = row % 2 == 0;
            text.append(isLabelled ? String.format(Locale.ROOT, "%6.1f |", max * row / HEIGHT) : "       |")
                    .append(new String(cells[row]).stripTrailing())
                    .append('\n');
        }
        String end = formatDuration(current.duration());
        return text.append("       +")
                .append("-".repeat(WIDTH))
                .append("\n        0")
                .append(" ".repeat(WIDTH - 1 - end.length()))
                .append(end)
                .append("\n        . replicas needed for the load   - with the current spec")
                .append(changed == null ? "" : "   + with the change   = with both")
                .append('\n')
                .toString();
    }

    private double maxValue() {
        return Math.max(
                Math.max(Math.max(1, current.peak()), changed == null ? 0 : changed.peak()),
                Math.ceil(current.points().stream()
                        .mapToDouble(CurvePoint::load)
                        .max()
                        .orElse(1)));
    }

    private static void draw(char[][] cells, Curve curve, ToDoubleFunction<CurvePoint> value, double max, char sign) {
        List<CurvePoint> moments = curve.points();
        for (int column = 0; column < WIDTH; column++) {
            int from = column * moments.size() / WIDTH;
            int to = Math.max(from + 1, (column + 1) * moments.size() / WIDTH);
            double highest = moments.subList(from, Math.min(to, moments.size())).stream()
                    .mapToDouble(value)
                    .max()
                    .orElse(0);
            int row = (int) Math.round(highest * HEIGHT / max);
            cells[row][column] = sign == '+' && cells[row][column] == '-' ? '=' : sign;
        }
    }

    /** Renders both curves as SVG. */
    public String svg() {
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
        lines.add(path(current, CurvePoint::load, max, "#999", "stroke-dasharray=\"2 3\""));
        lines.add(path(current, CurvePoint::replicas, max, "#1f77b4", "stroke-width=\"2\""));
        if (changed != null) {
            lines.add(path(changed, CurvePoint::replicas, max, "#d62728", "stroke-width=\"2\""));
        }
        lines.add("<text x=\"50\" y=\"380\">0</text><text x=\"980\" y=\"380\" text-anchor=\"end\">%s</text>"
                .formatted(formatDuration(current.duration())));
        lines.add("<text x=\"50\" y=\"405\" fill=\"#666\">replicas needed for the load</text>");
        lines.add("<text x=\"300\" y=\"405\" fill=\"#1f77b4\">with the current spec</text>");
        if (changed != null) {
            lines.add("<text x=\"500\" y=\"405\" fill=\"#d62728\">with the change</text>");
        }
        lines.add("</svg>");
        return String.join("\n", lines) + "\n";
    }

    private static String path(
            Curve curve, ToDoubleFunction<CurvePoint> value, double max, String color, String style) {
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
