package io.davit.generator.constraint;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * A lower or upper bound of a number. For integers the bound is an inclusive integer.
 *
 * @param exclusive whether the value itself is out of range
 */
record NumericBound(BigDecimal value, boolean exclusive, boolean integer) {

    static NumericBound lower(BigDecimal value, boolean inclusive, boolean integer) {
        if (!integer) {
            return new NumericBound(value, !inclusive, false);
        }
        BigDecimal rounded = value.setScale(0, RoundingMode.CEILING);
        boolean next = !inclusive && rounded.compareTo(value) == 0;
        return new NumericBound(next ? rounded.add(BigDecimal.ONE) : rounded, false, true);
    }

    static NumericBound upper(BigDecimal value, boolean inclusive, boolean integer) {
        NumericBound mirrored = lower(value.negate(), inclusive, integer);
        return new NumericBound(mirrored.value().negate(), mirrored.exclusive(), integer);
    }

    void applyAsMinimum(JSONSchemaProps schema) {
        double rounded = value.doubleValue();
        double min = new BigDecimal(rounded).compareTo(value) > 0 ? Math.nextDown(rounded) : rounded;
        if (isNarrower(schema.getMinimum(), schema.getMinimum() == null ? 0 : min - schema.getMinimum())) {
            schema.setMinimum(min);
            schema.setExclusiveMinimum(exclusive ? true : null);
        }
    }

    void applyAsMaximum(JSONSchemaProps schema) {
        double rounded = value.doubleValue();
        double max = new BigDecimal(rounded).compareTo(value) < 0 ? Math.nextUp(rounded) : rounded;
        if (isNarrower(schema.getMaximum(), schema.getMaximum() == null ? 0 : schema.getMaximum() - max)) {
            schema.setMaximum(max);
            schema.setExclusiveMaximum(exclusive ? true : null);
        }
    }

    private boolean isNarrower(@Nullable Double existing, double narrowing) {
        return existing == null || narrowing > 0 || (narrowing == 0 && exclusive);
    }

    /** Returns the bound as a CEL literal, in which a double needs a decimal point. */
    String toCelLiteral() {
        String plain = value.stripTrailingZeros().toPlainString();
        return integer || plain.contains(".") ? plain : plain + ".0";
    }
}
