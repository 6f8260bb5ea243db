package io.davit.schema;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.FieldPath;
import io.davit.model.error.Quoted;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates one value against a schema, with Kubernetes' messages and order.
 *
 * <p>If no alternative of an {@code anyOf} or {@code oneOf} matches, the errors of the closest one are reported.
 */
final class ValueValidator {

    /** The maximum number of value checks, which take seconds. A typical object needs thousands. */
    private static final long MAX_VALIDATION_COST = 5_000_000;

    /** No integer format holds a larger value. Checked first, to avoid counting digits. */
    private static final BigDecimal MAX_INTEGER =
            BigDecimal.valueOf(Long.MAX_VALUE).multiply(BigDecimal.TWO);

    private static final int MAX_CAUSES = 1_000;

    /** The total number of characters of long enums that are printed in full. Later ones are truncated. */
    private static final int MAX_PRINTED_ENUM_CHARS = 4_000_000;

    private static final int LONG_ENUM_THRESHOLD_CHARS = 10_000;

    private final FieldPath rootPath;
    private final boolean enforceIntOrString;
    private final Map<Schema, String> formattedEnums = new IdentityHashMap<>();
    private long validationCost;
    private long printedEnumChars;

    private ValueValidator(FieldPath rootPath, boolean enforceIntOrString) {
        this.rootPath = rootPath;
        this.enforceIntOrString = enforceIntOrString;
    }

    static List<Cause> validate(FieldPath at, JsonNode value, @Nullable Correlation correlation, Schema schema) {
        return new ValueValidator(at, true)
                .validateValue("", value, correlation, schema)
                .reportedCauses();
    }

    /** Validates a default value. As in Kubernetes, int-or-string accepts any type here. */
    static List<Cause> validateDefault(FieldPath at, JsonNode value, Schema schema) {
        return new ValueValidator(at, false)
                .validateValue("", value, null, schema)
                .reportedCauses();
    }

    /** The errors found, without duplicates and limited in number, and how many checks were made. */
    private static final class ValidationResult {

        private final Set<Cause> causes = new LinkedHashSet<>();
        private int matchScore;
        private long omittedCount;

        boolean isValid() {
            return causes.isEmpty();
        }

        List<Cause> reportedCauses() {
            if (omittedCount == 0) {
                return List.copyOf(causes);
            }
            List<Cause> reported = new ArrayList<>(causes);
            reported.add(new Cause("FieldValueInvalid", omittedCount + " more errors were omitted", ""));
            return reported;
        }

        void addCause(Cause cause) {
            if (causes.size() < MAX_CAUSES) {
                causes.add(cause);
            } else if (!causes.contains(cause)) {
                omittedCount++;
            }
        }

        void clear() {
            causes.clear();
            omittedCount = 0;
        }
    }

    /** Adds the errors of another outcome. Copying them counts as work. */
    private void merge(ValidationResult outcome, ValidationResult other) {
        other.causes.forEach(outcome::addCause);
        outcome.omittedCount += other.omittedCount;
        outcome.matchScore += other.matchScore;
        chargeValidationCost(other.causes.size());
    }

    private void chargeValidationCost(long work) {
        validationCost += work;
        if (validationCost > MAX_VALIDATION_COST) {
            throw new ApiException(
                    Reason.REQUEST_ENTITY_TOO_LARGE,
                    "the object is too large to be validated: the number of its values and their schema alternatives exceeds "
                            + MAX_VALIDATION_COST);
        }
    }

    private ValidationResult validateValue(
            String name, JsonNode value, @Nullable Correlation correlation, Schema schema) {
        chargeValidationCost(1);
        ValidationResult outcome = new ValidationResult();
        if (value.isNull()) {
            outcome.matchScore++;
            if (hasType(schema) && !schema.nullable()) {
                reportTypeError(outcome, name, expectedTypes(schema), "null");
            }
            validateEnum(outcome, name, value, schema);
        } else {
            if (hasType(schema) || !schema.format().isEmpty()) {
                validateType(outcome, name, value, schema);
                outcome.matchScore += 2;
            }
            validateJunctors(outcome, name, value, schema);
            outcome.matchScore += 2;
            if (value.isString()) {
                validateString(outcome, name, value.stringValue(), schema.constraints());
                outcome.matchScore++;
                if (Formats.isSupportedStringFormat(schema.format())) {
                    validateFormat(outcome, name, value, schema);
                    outcome.matchScore++;
                }
            }
            if (value.isNumber()) {
                validateNumber(outcome, name, value, schema);
                outcome.matchScore += 2;
            }
            if (value instanceof ArrayNode list) {
                validateList(outcome, name, list, correlation, schema);
                outcome.matchScore += 2;
            }
            validateEnum(outcome, name, value, schema);
            outcome.matchScore++;
            if (value instanceof ObjectNode map) {
                validateMap(outcome, name, map, correlation, schema);
                outcome.matchScore += 2;
            }
            outcome.matchScore++;
        }
        if (correlation != null && !outcome.isValid() && correlation.isUnchanged()) {
            outcome.clear();
        }
        return outcome;
    }

    private boolean hasType(Schema schema) {
        return !schema.type().isEmpty() || isIntOrString(schema);
    }

    private boolean isIntOrString(Schema schema) {
        return enforceIntOrString && schema.intOrString();
    }

    private String expectedTypes(Schema schema) {
        return isIntOrString(schema) ? "integer,string" : schema.type();
    }

    private void validateType(ValidationResult outcome, String name, JsonNode value, Schema schema) {
        String actual = typeName(value);
        String format = numberFormatOf(value);
        String expected = Formats.supported(schema.format(), schema.type()) ? schema.format() : "";
        boolean expectsInteger = isIntOrString(schema) || schema.type().equals("integer");
        boolean expectsNumber = schema.type().equals("number");
        boolean typeMatches = isIntOrString(schema)
                ? actual.equals("integer") || actual.equals("string")
                : schema.type().equals(actual);
        boolean isIntegralFloat =
                actual.equals("number") && GoNumber.isSafeInteger(value.doubleValue()) && expectsInteger;
        boolean integerForNumber = actual.equals("integer") && expectsNumber;
        boolean list = value.isArray();
        if (!value.isString() && !list && !expected.isEmpty()) {
            if (!typeMatches && !format.equals(expected) && !isIntegralFloat && !integerForNumber) {
                reportTypeError(outcome, name, expected, format);
                return;
            }
        }
        if (!expectsInteger && !expectsNumber && !expected.isEmpty() && (value.isString() || list)) {
            return;
        }
        if (hasType(schema) && !typeMatches && !isIntegralFloat && !integerForNumber) {
            reportTypeError(outcome, name, expectedTypes(schema), actual);
        }
    }

    private static String typeName(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> "object";
            case ARRAY -> "array";
            case STRING -> "string";
            case BOOLEAN -> "boolean";
            case NUMBER -> value.isIntegralNumber() ? "integer" : "number";
            default -> "null";
        };
    }

    private static String numberFormatOf(JsonNode value) {
        return value.isNumber() ? value.isIntegralNumber() ? "int64" : "float64" : "";
    }

    /**
     * Checks {@code allOf}, {@code anyOf}, {@code oneOf} and {@code not} without the old value, because ratcheting
     * applies only to the entire value.
     */
    private void validateJunctors(ValidationResult outcome, String name, JsonNode value, Schema schema) {
        if (!schema.anyOf().isEmpty()) {
            validateAnyOf(outcome, name, value, schema.anyOf());
        }
        if (!schema.oneOf().isEmpty()) {
            validateOneOf(outcome, name, value, schema.oneOf());
        }
        if (!schema.allOf().isEmpty()) {
            validateAllOf(outcome, name, value, schema.allOf());
        }
        Schema not = schema.not();
        if (not != null && validateValue(name, value, null, not).isValid()) {
            reportErrorAtRootPath(outcome, Json.quote(name) + " must not validate the schema (not)");
        }
    }

    private void validateAnyOf(ValidationResult outcome, String name, JsonNode value, List<Schema> schemas) {
        ValidationResult best = null;
        for (Schema each : schemas) {
            ValidationResult result = validateValue(name, value, null, each);
            if (result.isValid()) {
                merge(outcome, result);
                return;
            }
            if (best == null || result.matchScore > best.matchScore) {
                best = result;
            }
        }
        reportErrorAtRootPath(outcome, Json.quote(name) + " must validate at least one schema (anyOf)");
        if (best != null) {
            merge(outcome, best);
        }
    }

    private void validateOneOf(ValidationResult outcome, String name, JsonNode value, List<Schema> schemas) {
        ValidationResult best = null;
        ValidationResult success = null;
        int validCount = 0;
        for (Schema each : schemas) {
            ValidationResult result = validateValue(name, value, null, each);
            if (result.isValid()) {
                validCount++;
                best = null;
                success = success == null ? result : success;
            } else if (validCount == 0 && (best == null || result.matchScore > best.matchScore)) {
                best = result;
            }
        }
        if (validCount == 1 && success != null) {
            merge(outcome, success);
            return;
        }
        String found = validCount == 0 ? "Found none valid" : "Found " + validCount + " valid alternatives";
        reportErrorAtRootPath(outcome, Json.quote(name) + " must validate one and only one schema (oneOf). " + found);
        if (best != null) {
            merge(outcome, best);
        }
    }

    private void validateAllOf(ValidationResult outcome, String name, JsonNode value, List<Schema> schemas) {
        int validCount = 0;
        for (Schema each : schemas) {
            ValidationResult result = validateValue(name, value, null, each);
            validCount += result.isValid() ? 1 : 0;
            merge(outcome, result);
        }
        if (validCount < schemas.size()) {
            reportErrorAtRootPath(
                    outcome,
                    Json.quote(name) + " must validate all the schemas (allOf)"
                            + (validCount == 0 ? ". None validated" : ""));
        }
    }

    private void validateString(ValidationResult outcome, String name, String value, Constraints limits) {
        int length = value.codePointCount(0, value.length());
        if (limits.maxLength() != null && length > limits.maxLength()) {
            addCause(
                    outcome,
                    "FieldValueTooLong",
                    name,
                    "Too long: may not be more than " + limits.maxLength()
                            + (limits.maxLength() == 1 ? " byte" : " bytes"));
        } else if (limits.minLength() != null && length < limits.minLength()) {
            reportInvalid(outcome, name, Quoted.of(value), "should be at least " + limits.minLength() + " chars long");
        } else if (limits.pattern() != null && !matchesPattern(limits.pattern(), value)) {
            reportInvalid(outcome, name, Quoted.of(value), "should match '" + limits.pattern() + "'");
        }
    }

    /** Searches for the pattern, at a cost proportional to the string's length. */
    private boolean matchesPattern(TextPattern pattern, String value) {
        chargeValidationCost(value.length() / 16);
        return pattern.foundIn(value);
    }

    private void validateFormat(ValidationResult outcome, String name, JsonNode value, Schema schema) {
        if (!Formats.matches(schema.format(), value.stringValue())) {
            String quoted = Quoted.of(value.stringValue());
            addCause(
                    outcome,
                    "FieldValueTypeInvalid",
                    name,
                    "Invalid value: " + quoted + ": " + name + " in body must be of type " + schema.format() + ": "
                            + quoted);
        }
    }

    /**
     * A bound outside the range of the type or format is an error for every value, and is still compared, as a
     * floating-point number.
     */
    private void validateNumber(ValidationResult outcome, String name, JsonNode value, Schema schema) {
        validateFitsTypeAndFormat(outcome, name, value.decimalValue(), schema, "Checked");
        Constraints limits = schema.constraints();
        Double factor = limits.multipleOf();
        if (factor != null) {
            boolean fits = validateFitsTypeAndFormat(outcome, name, toBigDecimal(factor), schema, "MultipleOf");
            boolean integer = fits && shouldCompareAsIntegers(value, factor);
            validateMultipleOf(outcome, name, value, factor, integer);
        }
        Double minimum = limits.minimum();
        if (minimum != null) {
            boolean fits = validateFitsTypeAndFormat(outcome, name, toBigDecimal(minimum), schema, "Minimum boundary");
            boolean integer = fits && shouldCompareAsIntegers(value, minimum);
            int order = compare(value, minimum, integer);
            if (limits.exclusiveMinimum() ? order <= 0 : order < 0) {
                String detail =
                        limits.exclusiveMinimum() ? "should be greater than " : "should be greater than or equal to ";
                reportInvalid(outcome, name, formatNumber(value, integer), detail + formatLimit(minimum, integer));
            }
        }
        Double maximum = limits.maximum();
        if (maximum != null) {
            boolean fits = validateFitsTypeAndFormat(outcome, name, toBigDecimal(maximum), schema, "Maximum boundary");
            boolean integer = fits && shouldCompareAsIntegers(value, maximum);
            int order = compare(value, maximum, integer);
            if (limits.exclusiveMaximum() ? order >= 0 : order > 0) {
                String detail = limits.exclusiveMaximum() ? "should be less than " : "should be less than or equal to ";
                reportInvalid(outcome, name, formatNumber(value, integer), detail + formatLimit(maximum, integer));
            }
        }
    }

    private void validateMultipleOf(
            ValidationResult outcome, String name, JsonNode value, double factor, boolean integer) {
        String quoted = formatLimit(factor, integer);
        if (integer ? (long) factor <= 0 : factor <= 0) {
            String detail = "factor MultipleOf declared for " + name + " must be positive: " + quoted;
            addCause(outcome, "FieldValueInvalid", name, "Invalid value: " + quoted + ": " + detail);
        } else if (!isMultiple(value, factor, integer)) {
            reportInvalid(outcome, name, formatNumber(value, integer), "should be a multiple of " + quoted);
        }
    }

    /** Returns whether the type and format can represent a number exactly, and reports an error if not. */
    private boolean validateFitsTypeAndFormat(
            ValidationResult outcome, String name, BigDecimal number, Schema schema, String description) {
        boolean fits = fitsTypeAndFormat(number, schema);
        if (!fits) {
            String format = schema.format().isEmpty() ? " (default format)" : " with format " + schema.format();
            reportErrorAtRootPath(
                    outcome, description + " value must be of type " + schema.type() + format + " in " + name);
        }
        return fits;
    }

    private static boolean fitsTypeAndFormat(BigDecimal number, Schema schema) {
        if (schema.type().equals("integer")) {
            boolean isIntegral =
                    number.signum() == 0 || number.stripTrailingZeros().scale() <= 0;
            return isIntegral
                    && number.abs().compareTo(MAX_INTEGER) <= 0
                    && number.toBigInteger().bitLength() < (schema.format().equals("int32") ? 32 : 64);
        }
        return !schema.format().startsWith("float") || Math.abs(number.doubleValue()) <= Float.MAX_VALUE;
    }

    private static boolean isMultiple(JsonNode value, double factor, boolean integer) {
        if (integer) {
            BigInteger integerValue = value.bigIntegerValue();
            return integerValue.mod(BigInteger.valueOf((long) factor)).signum() == 0;
        }
        double number = value.doubleValue();
        return GoNumber.isSafeInteger(factor < 1 ? 1 / factor * number : number / factor);
    }

    private static int compare(JsonNode value, double limit, boolean integer) {
        return integer
                ? value.bigIntegerValue().compareTo(BigInteger.valueOf((long) limit))
                : Double.compare(value.doubleValue() + 0.0, limit + 0.0);
    }

    /** Returns whether to compare as integers, which truncates a fractional limit. */
    private static boolean shouldCompareAsIntegers(JsonNode value, double limit) {
        return value.isIntegralNumber() && Math.abs(limit) < 0x1p63;
    }

    private static BigDecimal toBigDecimal(double limit) {
        return BigDecimal.valueOf(limit);
    }

    private static String formatLimit(double limit, boolean integer) {
        return integer ? Long.toString((long) limit) : GoNumber.text(limit);
    }

    private static String formatNumber(JsonNode value, boolean integer) {
        return integer ? GoNumber.text(value) : GoNumber.text(value.doubleValue());
    }

    private void validateList(
            ValidationResult outcome, String name, ArrayNode list, @Nullable Correlation correlation, Schema schema) {
        Schema items = schema.items();
        if (items != null) {
            for (int i = 0; i < list.size(); i++) {
                Correlation itemCorrelation = correlation == null ? null : correlation.index(i);
                merge(outcome, validateValue(name + "[" + i + "]", list.get(i), itemCorrelation, items));
            }
        }
        Constraints limits = schema.constraints();
        if (limits.minItems() != null && list.size() < limits.minItems()) {
            reportInvalid(outcome, name, list.size(), "should have at least " + limits.minItems() + " items");
        }
        if (limits.maxItems() != null && list.size() > limits.maxItems()) {
            reportTooMany(outcome, name, list.size(), limits.maxItems());
        }
    }

    private void validateMap(
            ValidationResult outcome, String name, ObjectNode map, @Nullable Correlation correlation, Schema schema) {
        Constraints limits = schema.constraints();
        if (limits.minProperties() != null && map.size() < limits.minProperties()) {
            reportInvalid(outcome, name, map.size(), "should have at least " + limits.minProperties() + " properties");
        }
        if (limits.maxProperties() != null && map.size() > limits.maxProperties()) {
            reportTooMany(outcome, name, map.size(), limits.maxProperties());
        }
        Schema additionalProperties = schema.additionalProperties();
        boolean closed = Boolean.FALSE.equals(schema.additionalPropertiesAllowed());
        for (Map.Entry<String, JsonNode> member : map.properties()) {
            String key = member.getKey();
            if (schema.property(key) != null) {
                continue;
            }
            if (closed) {
                String detail = name + "." + key + " in body is a forbidden property";
                addCause(outcome, "FieldValueInvalid", name, "Invalid value: " + Quoted.of(key) + ": " + detail);
            } else if (additionalProperties != null) {
                merge(
                        outcome,
                        validateValue(
                                name + "." + key,
                                member.getValue(),
                                fieldCorrelation(correlation, name, key),
                                additionalProperties));
            }
        }
        schema.properties().forEach((key, property) -> {
            JsonNode value = map.get(key);
            if (value != null) {
                String fieldName = name.isEmpty() ? key : name + "." + key;
                merge(outcome, validateValue(fieldName, value, fieldCorrelation(correlation, name, key), property));
            }
        });
        for (String key : schema.required()) {
            if (!map.has(key)) {
                addCause(outcome, "FieldValueRequired", name + "." + key, "Required value");
            }
        }
    }

    /**
     * Returns a field's correlation. {@code apiVersion} and {@code kind} have none, because both objects were converted
     * to the same values.
     */
    private @Nullable Correlation fieldCorrelation(@Nullable Correlation correlation, String name, String key) {
        boolean type = name.isEmpty() && (key.equals("apiVersion") || key.equals("kind"));
        return correlation == null || type ? null : correlation.key(key);
    }

    private void validateEnum(ValidationResult outcome, String name, JsonNode value, Schema schema) {
        if (schema.enumeration().isEmpty() || schema.enumContains(value)) {
            return;
        }
        chargeValidationCost(schema.enumeration().size() / 16);
        String quoted = value.isNumber() ? GoNumber.text(value) : Quoted.value(Json.sorted(value));
        addCause(
                outcome,
                "FieldValueNotSupported",
                name,
                "Unsupported value: " + quoted + ": supported values: " + formatEnum(schema));
    }

    /** Formats an enum for an error, truncating it once the total output is too long. */
    private String formatEnum(Schema schema) {
        String all = formattedEnums.computeIfAbsent(
                schema,
                each -> each.enumeration().stream()
                        .map(value -> Json.quote(formatEnumValue(value)))
                        .collect(Collectors.joining(", ")));
        if (all.length() <= LONG_ENUM_THRESHOLD_CHARS) {
            return all;
        }
        printedEnumChars += all.length();
        return printedEnumChars > MAX_PRINTED_ENUM_CHARS && printedEnumChars > all.length()
                ? all.substring(0, LONG_ENUM_THRESHOLD_CHARS) + "..."
                : all;
    }

    private static String formatEnumValue(JsonNode value) {
        if (value.isString()) {
            return value.stringValue();
        }
        String text = Json.text(value);
        return value.isNumber() ? text.toLowerCase(Locale.ROOT) : text;
    }

    private void reportTypeError(ValidationResult outcome, String name, String expected, String actual) {
        String quoted = Json.quote(actual);
        addCause(
                outcome,
                "FieldValueTypeInvalid",
                name,
                "Invalid value: " + quoted + ": " + name + " in body must be of type " + expected + ": " + quoted);
    }

    private void reportInvalid(ValidationResult outcome, String name, Object badValue, String detail) {
        addCause(outcome, "FieldValueInvalid", name, "Invalid value: " + badValue + ": " + name + " in body " + detail);
    }

    private void reportTooMany(ValidationResult outcome, String name, int actual, long max) {
        String items = max == 1 ? " item" : " items";
        addCause(outcome, "FieldValueTooMany", name, "Too many: " + actual + ": must have at most " + max + items);
    }

    /** Reports an error about the value as a whole, at the path where validation began. */
    private void reportErrorAtRootPath(ValidationResult outcome, String detail) {
        outcome.addCause(new Cause("FieldValueInvalid", "Invalid value: \"\": " + detail, rootPath.toString()));
    }

    private void addCause(ValidationResult outcome, String reason, String name, String message) {
        String fieldName = name.startsWith(".") ? name.substring(1) : name;
        String field = rootPath.isRoot()
                ? fieldName.isEmpty() ? rootPath.toString() : fieldName
                : fieldName.isEmpty() ? rootPath.toString() : rootPath + "." + fieldName;
        outcome.addCause(new Cause(reason, message, field));
    }
}
