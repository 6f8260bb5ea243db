package io.davit.bench;

import java.util.stream.Stream;

/** How long a JVM's collector has stopped it, from its {@code -Xlog:gc}. */
final class Stops {

    private static final String UNIT = "ms";

    private Stops() {}

    /** In milliseconds. Full collections that the benchmark itself has asked for don't count. */
    static double longest(Stream<String> log) {
        return log.filter(line -> line.contains(" Pause ") && line.endsWith(UNIT))
                .filter(line -> !line.contains("Diagnostic Command"))
                .mapToDouble(line ->
                        Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1, line.length() - UNIT.length())
                                .replace(',', '.')))
                .max()
                .orElse(Double.NaN);
    }
}
