package io.davit.model.selector;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One requirement of a label selector. */
public record Requirement(String key, Operator operator, List<String> values) {

    /** The operator of a requirement. */
    public enum Operator {
        IN("in"),
        NOT_IN("notin"),
        EQUALS("="),
        DOUBLE_EQUALS("=="),
        NOT_EQUALS("!="),
        EXISTS("exists"),
        DOES_NOT_EXIST("!"),
        GREATER("gt"),
        LESS("lt");

        private final String symbol;

        Operator(String symbol) {
            this.symbol = symbol;
        }

        String symbol() {
            return symbol;
        }
    }

    public Requirement {
        values = List.copyOf(values);
    }

    public boolean matches(Map<String, String> labels) {
        String label = labels.get(key);
        return switch (operator) {
            case IN, EQUALS, DOUBLE_EQUALS -> label != null && values.contains(label);
            case NOT_IN, NOT_EQUALS -> label == null || !values.contains(label);
            case EXISTS -> label != null;
            case DOES_NOT_EXIST -> label == null;
            case GREATER -> matchesComparison(label, 1);
            case LESS -> matchesComparison(label, -1);
        };
    }

    /** A label value that is not an integer is neither greater nor less. */
    private boolean matchesComparison(@Nullable String label, int sign) {
        if (label == null) {
            return false;
        }
        try {
            return Integer.signum(Long.compare(Long.parseLong(label), Long.parseLong(values.get(0)))) == sign;
        } catch (NumberFormatException noInteger) {
            return false;
        }
    }

    @Override
    public String toString() {
        return switch (operator) {
            case EXISTS -> key;
            case DOES_NOT_EXIST -> "!" + key;
            case EQUALS, DOUBLE_EQUALS, NOT_EQUALS -> key + operator.symbol() + String.join(",", values);
            case GREATER -> key + ">" + String.join(",", values);
            case LESS -> key + "<" + String.join(",", values);
            case IN, NOT_IN ->
                key + " " + operator.symbol() + " ("
                        + String.join(",", values.stream().sorted().toList()) + ")";
        };
    }
}
