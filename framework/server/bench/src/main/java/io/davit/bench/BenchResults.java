package io.davit.bench;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalDouble;

/** The measured figures of one server. */
final class BenchResults {

    private final Map<Measurement, Double> values = new EnumMap<>(Measurement.class);

    /** Stores a value. A non-finite value means that it was not measured. */
    void put(Measurement figure, double value) {
        if (Double.isFinite(value)) {
            values.put(figure, value);
        }
    }

    OptionalDouble get(Measurement figure) {
        Double value = values.get(figure);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }
}
