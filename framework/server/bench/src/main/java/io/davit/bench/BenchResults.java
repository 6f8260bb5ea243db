package io.davit.bench;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalDouble;

/** The measurements of one server. */
final class BenchResults {

    private final Map<Measurement, Double> values = new EnumMap<>(Measurement.class);

    /** Stores a value. A non-finite value means that it was not measured. */
    void put(Measurement measurement, double value) {
        if (Double.isFinite(value)) {
            values.put(measurement, value);
        }
    }

    OptionalDouble get(Measurement measurement) {
        Double value = values.get(measurement);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }
}
