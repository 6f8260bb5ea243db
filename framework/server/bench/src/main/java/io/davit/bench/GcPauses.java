package io.davit.bench;

import java.util.stream.Stream;

/** Reads GC pause times from a JVM's {@code -Xlog:gc} output. */
final class GcPauses {

    private static final String MILLIS_SUFFIX = "ms";

    private GcPauses() {}

    /** Returns the longest pause in milliseconds, excluding full GCs that the benchmark triggered. */
    static double maxPauseMillis(Stream<String> log) {
        return log.filter(line -> line.contains(" Pause ") && line.endsWith(MILLIS_SUFFIX))
                .filter(line -> !line.contains("Diagnostic Command"))
                .mapToDouble(line -> Double.parseDouble(
                        line.substring(line.lastIndexOf(' ') + 1, line.length() - MILLIS_SUFFIX.length())
                                .replace(',', '.')))
                .max()
                .orElse(Double.NaN);
    }
}
