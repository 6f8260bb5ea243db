package io.davit.model.json;

import java.math.BigDecimal;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NumericNode;

/**
 * Creates number nodes that print like the API: integers without a fraction below 1e21, other numbers with the fewest digits that identify the
 * double. They are decimal nodes, so that {@code 2.0} differs from {@code 2}.
 */
final class GoNumberNodeFactory extends JsonNodeFactory {

    private static final long serialVersionUID = 1L;

    private static final double EXPONENT_THRESHOLD = 1e21;

    @Override
    public NumericNode numberNode(double value) {
        return toNumberNode(value);
    }

    /** {@code value} must be finite. */
    static NumericNode toNumberNode(double value) {
        BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        boolean plain = value == Math.rint(value) && Math.abs(value) < EXPONENT_THRESHOLD;
        return DecimalNode.valueOf(plain ? exact.setScale(0) : exact);
    }
}
