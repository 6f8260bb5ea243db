package io.davit.bench;

import java.util.Locale;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** Formats the results: Davit's measurements, and those of the baseline and the peer with their ratios. */
final class ResultTable {

    private ResultTable() {}

    static String render(BenchResults davit, BenchResults baseline, @Nullable BenchResults peer) {
        StringBuilder text = new StringBuilder();
        appendLine(
                text,
                "",
                "Davit",
                "",
                "baseline",
                "",
                "ratio",
                peer == null ? "" : "peer",
                peer == null ? "" : "ratio");
        for (Measurement measurement : Measurement.values()) {
            OptionalDouble davitValue = davit.get(measurement);
            OptionalDouble peerValue = peer == null ? OptionalDouble.empty() : peer.get(measurement);
            if (davitValue.isEmpty() && peerValue.isEmpty()) {
                continue;
            }
            OptionalDouble other = baseline.get(measurement);
            appendLine(
                    text,
                    measurement.title(),
                    formatNumber(davitValue),
                    measurement.unit(),
                    formatNumber(other),
                    other.isPresent() ? measurement.baselineName() : "",
                    formatRatio(davitValue, other),
                    formatNumber(peerValue),
                    formatRatio(davitValue, peerValue));
        }
        return text.toString();
    }

    /** Formats a number with three significant digits. */
    static String formatNumber(OptionalDouble value) {
        if (value.isEmpty()) {
            return "";
        }
        double number = value.getAsDouble();
        String format = number == 0 || Math.abs(number) >= 100 ? "%,.0f" : Math.abs(number) >= 10 ? "%.1f" : "%.2f";
        return String.format(Locale.ROOT, format, number);
    }

    private static String formatRatio(OptionalDouble davitValue, OptionalDouble other) {
        boolean comparable = davitValue.isPresent() && other.isPresent() && other.getAsDouble() != 0;
        return comparable ? String.format(Locale.ROOT, "%.2f×", davitValue.getAsDouble() / other.getAsDouble()) : "";
    }

    private static void appendLine(StringBuilder text, Object... columns) {
        text.append(String.format(Locale.ROOT, "%-38s %10s %-7s %10s %-16s %7s %10s %7s", columns)
                        .stripTrailing())
                .append('\n');
    }
}
