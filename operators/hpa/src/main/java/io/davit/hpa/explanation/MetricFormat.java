package io.davit.hpa.explanation;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;

/** Formats metric values for display. */
final class MetricFormat {

    private static final List<String> BINARY_UNIT_SUFFIXES = List.of("", "Ki", "Mi", "Gi", "Ti");

    private MetricFormat() {}

    /**
     * @param milli the value in milli-units
     */
    static String formatValue(String metric, long milli) {
        if (metric.startsWith("memory") || metric.endsWith("storage")) {
            return formatBytes(milli / 1000);
        }
        return milli % 1000 == 0 ? Long.toString(milli / 1000) : milli + "m";
    }

    private static String formatBytes(long bytes) {
        int unit = 0;
        double amount = bytes;
        while (amount >= 1024 && unit < BINARY_UNIT_SUFFIXES.size() - 1) {
            amount /= 1024;
            unit++;
        }
        return BigDecimal.valueOf(amount)
                        .setScale(1, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()
                + BINARY_UNIT_SUFFIXES.get(unit);
    }

    static String formatRatio(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }
}
