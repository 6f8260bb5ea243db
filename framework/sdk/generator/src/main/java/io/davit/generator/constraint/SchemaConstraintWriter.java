package io.davit.generator.constraint;

import com.fasterxml.jackson.databind.node.BooleanNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes limits into a schema. If several apply to one value, the strictest wins. */
final class SchemaConstraintWriter {

    /** A rule with a longer regular expression could exceed the API server's cost limit. */
    private static final int MAX_RULE_PATTERN_LENGTH = 100;

    private final JSONSchemaProps schema;
    private final String type;
    private final boolean allowsCelRules;

    /**
     * @param allowsCelRules whether a constraint with a message may become a CEL rule
     */
    SchemaConstraintWriter(JSONSchemaProps schema, boolean allowsCelRules) {
        this.schema = schema;
        this.type = Objects.requireNonNullElse(schema.getType(), "");
        this.allowsCelRules = allowsCelRules;
    }

    /** Adds the constraint, or returns the reason why the API server cannot enforce it. */
    Optional<String> applyConstraint(Constraint constraint) {
        String message = allowsCelRules ? constraint.message() : null;
        return switch (constraint.limit()) {
            case Limit.Required() -> Optional.empty();
            case Limit.Size(long min, long max) -> setSize(min > 0 ? min : null, max < Long.MAX_VALUE ? max : null);
            case Limit.Minimum(BigDecimal value, boolean inclusive) -> setMinimum(value, inclusive, message);
            case Limit.Maximum(BigDecimal value, boolean inclusive) -> setMaximum(value, inclusive, message);
            case Limit.BooleanConstant(boolean value) -> setBooleanConstant(value);
            case Limit.RegexMatch(String expression) -> setPattern(expression, message);
            case Limit.Unenforceable(String reason) -> Optional.of(reason);
        };
    }

    private Optional<String> setSize(@Nullable Long min, @Nullable Long max) {
        switch (type) {
            case "string" -> {
                schema.setMinLength(narrowerBound(schema.getMinLength(), min, Math::max));
                schema.setMaxLength(narrowerBound(schema.getMaxLength(), max, Math::min));
            }
            case "array" -> {
                schema.setMinItems(narrowerBound(schema.getMinItems(), min, Math::max));
                schema.setMaxItems(narrowerBound(schema.getMaxItems(), max, Math::min));
            }
            case "object" -> {
                schema.setMinProperties(narrowerBound(schema.getMinProperties(), min, Math::max));
                schema.setMaxProperties(narrowerBound(schema.getMaxProperties(), max, Math::min));
            }
            default -> {
                return Optional.of("the value is not a string, list or map");
            }
        }
        return Optional.empty();
    }

    private static @Nullable Long narrowerBound(@Nullable Long one, @Nullable Long other, BinaryOperator<Long> choice) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return choice.apply(one, other);
    }

    private Optional<String> setMinimum(BigDecimal value, boolean inclusive, @Nullable String message) {
        if (isNonNumeric()) {
            return Optional.of("the value is not a number");
        }
        NumericBound numericBound = NumericBound.lower(value, inclusive, type.equals("integer"));
        if (message == null) {
            numericBound.applyAsMinimum(schema);
        } else {
            addRule(
                    "self %s %s".formatted(numericBound.exclusive() ? ">" : ">=", numericBound.toCelLiteral()),
                    message);
        }
        return Optional.empty();
    }

    private Optional<String> setMaximum(BigDecimal value, boolean inclusive, @Nullable String message) {
        if (isNonNumeric()) {
            return Optional.of("the value is not a number");
        }
        NumericBound numericBound = NumericBound.upper(value, inclusive, type.equals("integer"));
        if (message == null) {
            numericBound.applyAsMaximum(schema);
        } else {
            addRule(
                    "self %s %s".formatted(numericBound.exclusive() ? "<" : "<=", numericBound.toCelLiteral()),
                    message);
        }
        return Optional.empty();
    }

    private boolean isNonNumeric() {
        return !type.equals("integer") && !type.equals("number");
    }

    private Optional<String> setBooleanConstant(boolean value) {
        if (!type.equals("boolean")) {
            return Optional.of("the value is not a boolean");
        }
        schema.setEnum(List.of(BooleanNode.valueOf(value)));
        return Optional.empty();
    }

    private Optional<String> setPattern(String expression, @Nullable String message) {
        if (!type.equals("string") || schema.getFormat() != null) {
            return Optional.of("the value is not a plain string");
        }
        if (message != null && expression.length() <= MAX_RULE_PATTERN_LENGTH) {
            addRule("self.matches(" + quote(expression) + ")", message);
        } else if (schema.getPattern() == null) {
            schema.setPattern(expression);
        } else if (!schema.getPattern().equals(expression)) {
            JSONSchemaProps additional = new JSONSchemaProps();
            additional.setPattern(expression);
            List<JSONSchemaProps> all = new ArrayList<>(schema.getAllOf());
            all.add(additional);
            schema.setAllOf(all);
        }
        return Optional.empty();
    }

    private static String quote(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    private void addRule(String expression, String message) {
        ValidationRule rule = new ValidationRule();
        rule.setRule(expression);
        rule.setMessage(message);
        List<ValidationRule> all = new ArrayList<>(schema.getXKubernetesValidations());
        all.add(rule);
        schema.setXKubernetesValidations(all);
    }
}
