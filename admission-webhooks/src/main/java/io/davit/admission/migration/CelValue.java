package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.admission.migration.JsonShape.Presence;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A JSON value as a CEL expression. Instances are immutable.
 *
 * <p>Kyverno distinguishes three ways of having no value: null, a missing field, which is an error unless an operator
 * such as {@code ||} handles it, and any other error. CEL cannot catch errors, so a value carries a condition for each.
 */
final class CelValue {

    static final CelValue NULL = of("null", Kind.NULL).withValueIf(Cel.FALSE);
    static final CelValue MISSING = NULL.fieldExistsIf(Cel.FALSE);

    private static final Pattern IDENTIFIER_PATTERN = Pattern.compile("(?!(in|true|false|null)$)[A-Za-z]\\w*");

    /** ASCII without wildcards, the operators of patterns, or JSON syntax. */
    private static final Pattern PLAIN_TEXT_PATTERN = Pattern.compile("[ -~&&[^*?|&!<>\\[{\"]]*");

    private final String cel;
    private final JsonShape shape;
    private String hasValueExpr = Cel.TRUE;
    private String fieldExistsExpr = Cel.TRUE;
    private String validityExpr = Cel.TRUE;
    private SimplificationHint hint = new NoHint();

    /** Knowledge that makes the expressions derived from a value shorter. */
    private sealed interface SimplificationHint {}

    private record NoHint() implements SimplificationHint {}

    private record Constant(JsonNode value) implements SimplificationHint {}

    /** A path that can also be written as a CEL optional. */
    private record OptionalPath(String optional) implements SimplificationHint {}

    /** A list whose expression yields an empty list where the value is null. */
    private record EmptyIfNull() implements SimplificationHint {}

    private record ListLiteral(List<CelValue> members) implements SimplificationHint {}

    private record SingleFieldObject(String field, CelValue content) implements SimplificationHint {}

    private record Conditional(String condition, CelValue then, CelValue fallback) implements SimplificationHint {}

    private CelValue(String cel, JsonShape shape) {
        this.cel = cel;
        this.shape = shape;
    }

    static CelValue of(String cel, JsonShape shape) {
        return new CelValue(cel, shape);
    }

    static CelValue of(String cel, Kind kind) {
        return new CelValue(cel, JsonShape.of(kind));
    }

    static CelValue constant(String text) {
        return constant(StringNode.valueOf(text));
    }

    static CelValue constant(JsonNode value) {
        if (value.isNull() || value.isMissingNode()) {
            return NULL;
        }
        if (value.isArray()) {
            return list(value.valueStream().map(CelValue::constant).toList());
        }
        CelValue term;
        if (value.isObject()) {
            term = map(value.propertyStream()
                    .map(each -> Map.entry(constant(each.getKey()), constant(each.getValue())))
                    .toList());
        } else if (value.isString()) {
            String text = value.asString();
            term = of(
                    Cel.stringLiteral(text),
                    !PLAIN_TEXT_PATTERN.matcher(text).matches()
                            ? Kind.STRING
                            : TypedComparisons.isQuantityOrDuration(text) || ScalarPatternTranslator.isRange(text)
                                    ? Kind.LITERAL
                                    : Kind.NAME);
        } else {
            term = of(Json.text(value), value.isBoolean() ? Kind.BOOL : Kind.NUMBER);
        }
        return term.withHint(new Constant(value));
    }

    static CelValue list(List<CelValue> members) {
        JsonShape element = JsonShape.union(members.stream().map(CelValue::shape));
        boolean complete = members.stream().allMatch(each -> each.hasValueExpr.equals(Cel.TRUE));
        return of(
                        toHomogeneousExprs(members).toString(),
                        JsonShape.listOf(element.withPresence(complete ? Presence.OPTIONAL : Presence.NULLABLE)))
                .withHint(new ListLiteral(members))
                .validIfAllValid(members);
    }

    static CelValue map(List<Map.Entry<CelValue, CelValue>> entries) {
        List<CelValue> values = entries.stream().map(Map.Entry::getValue).toList();
        List<String> valueExprs = toHomogeneousExprs(values);
        boolean complete = values.stream().allMatch(each -> each.hasValueExpr.equals(Cel.TRUE));
        JsonShape value = JsonShape.union(values.stream().map(CelValue::shape))
                .withPresence(complete ? Presence.OPTIONAL : Presence.NULLABLE);
        JsonShape shape = JsonShape.of(Kind.MAP, _ -> value)
                .withKeyKind(entries.stream().map(each -> each.getKey().kind()).reduce(Kind.NAME, Kind::or));
        for (Map.Entry<CelValue, CelValue> each : entries) {
            if (each.getKey().constantString() instanceof String name) {
                shape = shape.withField(name, each.getValue().shape.withPresence(value.presence()));
            }
        }
        return of(
                        IntStream.range(0, valueExprs.size())
                                .mapToObj(i -> entries.get(i).getKey().cel + ": " + valueExprs.get(i))
                                .collect(Collectors.joining(", ", "{", "}")),
                        shape)
                .validIfAllValid(values);
    }

    /** Returns an object with one field. */
    static CelValue singleFieldObject(String field, CelValue content) {
        return map(List.of(Map.entry(constant(field), content))).withHint(new SingleFieldObject(field, content));
    }

    /** Kubernetes requires the elements of a literal to have one type. */
    private static List<String> toHomogeneousExprs(List<CelValue> terms) {
        boolean same = terms.size() == 1 || terms.stream().allMatch(each -> each.constantString() != null);
        return terms.stream()
                .map(each -> same && each.hasValueExpr.equals(Cel.TRUE) ? each.cel : each.dynExpr())
                .toList();
    }

    /** Returns a list that may be null. Its expression must then yield an empty list. */
    static CelValue projection(String cel, JsonShape element, String existing) {
        return of(cel, JsonShape.listOf(element)).withValueIf(existing).withHint(new EmptyIfNull());
    }

    /** Returns one of two values, neither of which may be missing. */
    static CelValue conditional(String condition, CelValue then, CelValue fallback) {
        if (condition.equals(Cel.TRUE) || condition.equals(Cel.FALSE)) {
            return condition.equals(Cel.TRUE) ? then : fallback;
        }
        if (fallback.hasValueExpr.equals(Cel.FALSE)) {
            return then.withValueIf(condition);
        }
        boolean strings = then.kind().isString() && fallback.kind().isString();
        CelValue term = of(
                        Cel.conditional(condition, then.cel, strings ? fallback.cel : "dyn(" + fallback.cel + ")"),
                        then.shape.or(fallback.shape))
                .withValueIf(Cel.booleanConditional(condition, then.hasValueExpr, fallback.hasValueExpr))
                .validIf(Cel.booleanConditional(condition, then.validityExpr, fallback.validityExpr));
        return term.withHint(new Conditional(condition, then, fallback));
    }

    /** Returns the expression, which may be evaluated only where the value is {@link #hasValueExpr}. */
    String cel() {
        return cel;
    }

    JsonShape shape() {
        return shape;
    }

    Kind kind() {
        return shape.kind();
    }

    /** Returns the condition that the value is neither null nor missing. */
    String hasValueExpr() {
        return hasValueExpr;
    }

    /** Returns the condition that no field on the path to the value is missing. */
    String fieldExistsExpr() {
        return fieldExistsExpr;
    }

    /** Returns the condition that there is no error other than a missing field. */
    String validityExpr() {
        return validityExpr;
    }

    @Nullable
    JsonNode constantValue() {
        return hint instanceof Constant(JsonNode value) ? value : null;
    }

    @Nullable
    String constantString() {
        return constantValue() instanceof StringNode text ? text.stringValue() : null;
    }

    /** Returns the elements of a list literal. */
    Optional<List<CelValue>> listElements() {
        return hint instanceof ListLiteral(List<CelValue> members) ? Optional.of(members) : Optional.empty();
    }

    private CelValue copy(String otherCel, JsonShape otherShape, SimplificationHint otherHint) {
        CelValue copy = new CelValue(otherCel, otherShape);
        copy.hasValueExpr = hasValueExpr;
        copy.fieldExistsExpr = fieldExistsExpr;
        copy.validityExpr = validityExpr;
        copy.hint = otherHint;
        return copy;
    }

    private CelValue withHint(SimplificationHint other) {
        return copy(cel, shape, other);
    }

    /** Returns the same value as read from a variable that holds {@link #cel}. */
    CelValue asVariable(String variable) {
        return copy(variable, shape, hint instanceof EmptyIfNull ? hint : new NoHint());
    }

    /** Moves the value and its test for errors into variables of the policy. */
    CelValue extractVariables(String name, DraftVariables variables) {
        if (constantValue() != null || listElements().isPresent()) {
            return this;
        }
        CelValue term = asVariable(variables.declare(name, cel));
        if (!validityExpr.equals(Cel.TRUE)) {
            term.validityExpr = variables.declare(name + "IsDefined", validityExpr);
        }
        return term;
    }

    /** Returns a value whose expression fails where Kyverno reports an error. One without defaults already does. */
    CelValue failingIfInvalid() {
        return validityExpr.equals(Cel.TRUE) || !cel.contains("?")
                ? this
                : copy(Cel.failUnless(validityExpr, cel), shape, new NoHint());
    }

    CelValue withValueIf(String condition) {
        CelValue copy = withHint(condition.equals(Cel.TRUE) || hint instanceof ListLiteral ? hint : new NoHint());
        copy.hasValueExpr = Cel.all(condition, hasValueExpr);
        return copy;
    }

    CelValue fieldExistsIf(String condition) {
        CelValue copy = withValueIf(condition);
        copy.fieldExistsExpr = Cel.all(condition, fieldExistsExpr);
        copy.validityExpr = Cel.implies(condition, validityExpr);
        return copy;
    }

    CelValue validIf(String condition) {
        CelValue copy = withHint(hint);
        copy.validityExpr = Cel.all(condition, validityExpr);
        return copy;
    }

    CelValue validIfAllValid(List<CelValue> operands) {
        return validIf(Cel.all(operands.stream().map(CelValue::validityExpr).toList()));
    }

    /** Returns this value for use where it is known to be present. */
    CelValue assumePresent() {
        return of(cel, shape).withHint(hint instanceof OptionalPath ? new NoHint() : hint);
    }

    /** Treats a missing field as null. */
    CelValue withMissingAsNull() {
        CelValue copy = withHint(hint);
        copy.fieldExistsExpr = Cel.TRUE;
        return copy;
    }

    /** Treats every error as null. */
    CelValue withErrorsAsNull() {
        CelValue copy = withMissingAsNull().withValueIf(validityExpr);
        copy.validityExpr = Cel.TRUE;
        return copy;
    }

    /** Returns this value for use where it is known to have no error. It may still be null. */
    CelValue assumeValid() {
        CelValue copy = fieldExistsExpr.equals(hasValueExpr) ? assumePresent() : withMissingAsNull();
        copy.validityExpr = Cel.TRUE;
        return copy;
    }

    /** Treats a missing field as an error. */
    CelValue withMissingAsError() {
        return assumeValid().validIf(Cel.all(validityExpr, fieldExistsExpr));
    }

    /** Treats null and a missing field as errors. */
    CelValue withNullAsError() {
        return assumePresent().validIf(Cel.all(validityExpr, hasValueExpr));
    }

    /** Treats a value whose type is known only at run time as null, unless it is a map or a list, as given. */
    CelValue narrowTo(Kind desired) {
        return kind() == Kind.ANY
                ? copy(cel, JsonShape.of(desired, shape.childShapes()), new NoHint())
                        .withValueIf(testIfKindExpr(desired, _ -> Cel.TRUE))
                : this;
    }

    /** Returns the condition that a map has a key, whose value may be null. */
    String hasKeyExpr(CelValue key) {
        return copy(cel, JsonShape.of(kind(), _ -> JsonShape.of(Kind.ANY)), hint)
                .field(key)
                .hasValueExpr;
    }

    CelValue field(String name) {
        return field(constant(name));
    }

    CelValue field(CelValue key) {
        String name = key.constantString();
        if (name != null && constantValue() instanceof ObjectNode object) {
            return object.has(name) ? constant(object.path(name)) : MISSING;
        }
        if (hint instanceof SingleFieldObject(String field, CelValue content) && field.equals(name)) {
            return content.validIf(validityExpr);
        }
        if (kind() != Kind.MAP && kind() != Kind.ANY) {
            return NULL.fieldExistsIf(fieldExistsExpr).validIf(validityExpr);
        }
        if (name != null && IDENTIFIER_PATTERN.matcher(name).matches()) {
            return childValue("." + name, "has(" + Cel.parenthesizeIfNeeded(cel) + "." + name + ")", shape.field(name));
        }
        return childValue(
                "[" + key.cel + "]",
                Cel.compare(key.cel, "in", cel),
                name == null ? shape.element() : shape.field(name));
    }

    /** Returns an element of a list, or null if the index is out of range. A negative index counts from the end. */
    CelValue element(String index) {
        if (kind() != Kind.LIST && kind() != Kind.ANY) {
            return NULL.fieldExistsIf(fieldExistsExpr).validIf(validityExpr);
        }
        String size = Cel.call(cel, "size");
        CelValue element = index.startsWith("-")
                ? withHint(new NoHint())
                        .childValue(
                                "[" + size + " - " + index.substring(1) + "]",
                                size + " >= " + index.substring(1),
                                shape.element())
                        .withHint(new NoHint())
                : childValue("[" + index + "]", size + " > " + index, shape.element());
        element.fieldExistsExpr = fieldExistsExpr;
        return element;
    }

    private CelValue childValue(String access, String exists, JsonShape inner) {
        CelValue child = copy(Cel.parenthesizeIfNeeded(cel) + access, inner, new NoHint());
        String optionalAccess = access.charAt(0) + "?" + access.substring(1);
        if (inner.presence() == Presence.REQUIRED) {
            return hint instanceof OptionalPath(String optional)
                    ? child.withHint(new OptionalPath(optional + access))
                    : child;
        }
        child.hasValueExpr = Cel.all(hasValueExpr, exists);
        if (inner.presence() == Presence.NULLABLE) {
            child.hasValueExpr = Cel.all(child.hasValueExpr, child.cel + " != null");
            child.fieldExistsExpr = Cel.all(fieldExistsExpr, Cel.implies(hasValueExpr, exists));
            return child;
        }
        if (hint instanceof OptionalPath(String optional)) {
            child.hint = new OptionalPath(optional + optionalAccess);
            child.hasValueExpr = optional + optionalAccess + ".hasValue()";
        } else if (hasValueExpr.equals(Cel.TRUE)) {
            child.hint = new OptionalPath(Cel.parenthesizeIfNeeded(cel) + optionalAccess);
        }
        child.fieldExistsExpr = fieldExistsExpr.equals(hasValueExpr)
                ? child.hasValueExpr
                : Cel.all(fieldExistsExpr, Cel.implies(hasValueExpr, exists));
        return child;
    }

    /** Returns an expression for the value, or for a fallback of the same type if there is none. */
    String orElse(String fallback) {
        if (hint instanceof OptionalPath(String optional)) {
            return optional + ".orValue(" + fallback + ")";
        }
        return hint instanceof EmptyIfNull && fallback.equals(Cel.EMPTY_LIST)
                ? cel
                : Cel.conditional(hasValueExpr, cel, fallback);
    }

    /** Returns an expression of type {@code dyn}, which is null if there is no value. */
    String dynExpr() {
        return hasValueExpr.equals(Cel.TRUE) ? "dyn(" + cel + ")" : orElse("dyn(null)");
    }

    /** Applies a test to the value. The result without a value is {@code defaultValue}. */
    String testOrDefaultExpr(Function<CelValue, String> test, String defaultValue) {
        if (hasValueExpr.equals(Cel.FALSE)) {
            return defaultValue;
        }
        if (hint instanceof Conditional(String condition, CelValue first, CelValue second)) {
            return Cel.booleanConditional(
                    condition,
                    first.testOrDefaultExpr(test, defaultValue),
                    second.testOrDefaultExpr(test, defaultValue));
        }
        if (hint instanceof OptionalPath || hint instanceof EmptyIfNull) {
            // A default with the same result saves the test for presence.
            for (String json : candidateDefaultLiterals()) {
                CelValue fallback = constant(Json.parse(json));
                if (test.apply(fallback).equals(defaultValue)) {
                    return test.apply(
                            of(orElse(fallback.cel), kind() == Kind.QUANTITY ? JsonShape.of(Kind.LITERAL) : shape));
                }
            }
        }
        return Cel.booleanConditional(hasValueExpr, test.apply(assumePresent()), defaultValue);
    }

    private List<String> candidateDefaultLiterals() {
        return switch (kind()) {
            case STRING, LITERAL -> List.of("\"\"", "\"0\"");
            case NAME, QUANTITY -> List.of("\"\"");
            case BOOL -> List.of(Cel.FALSE, Cel.TRUE);
            case NUMBER -> List.of("0");
            case LIST -> List.of(Cel.EMPTY_LIST);
            default -> List.of();
        };
    }

    /** Applies a test if the value is a string, a number, a Boolean or a list, as given. Otherwise the result is false. */
    String testIfKindExpr(Kind desired, Function<CelValue, String> test) {
        if (kind() == desired || (kind().isString() && desired.isString())) {
            return test.apply(this);
        }
        if (kind() != Kind.ANY
                && !(kind() == Kind.INT_OR_STRING && (desired == Kind.NUMBER || desired == Kind.STRING))) {
            return Cel.FALSE;
        }
        String type = "type(" + cel + ") == ";
        String guard = desired == Kind.NUMBER
                ? Cel.any(type + "int", kind() == Kind.ANY ? type + "double" : Cel.FALSE)
                : type + desired.name().toLowerCase(Locale.ROOT);
        return Cel.all(guard, test.apply(of(cel, JsonShape.of(desired, shape.childShapes()))));
    }

    /** Returns the condition that JMESPath regards the value as true. */
    String truthyExpr() {
        return testOrDefaultExpr(
                term -> {
                    if (term.constantValue() != null || term.listElements().isPresent()) {
                        return String.valueOf(
                                !Set.of("''", Cel.FALSE, Cel.EMPTY_LIST, "{}").contains(term.cel));
                    }
                    return switch (term.kind()) {
                        case NUMBER, QUANTITY -> Cel.TRUE;
                        case BOOL -> term.isTrueExpr();
                        case LIST, MAP -> Cel.call(term.cel, "size") + " > 0";
                        case ANY ->
                            Cel.not(Cel.compare(term.cel, "in", "[dyn(''), dyn(false), dyn([]), dyn({}), dyn(null)]"));
                        default -> Cel.compare(term.cel, "!=", "''");
                    };
                },
                Cel.FALSE);
    }

    /** Returns a Boolean as an expression of type {@code bool}. A field has the type {@code dyn}. */
    String isTrueExpr() {
        boolean typed = constantValue() != null
                || !CelSyntax.isPrimaryExpression(cel)
                || CelSyntax.maskNestedContent(cel)
                        .matches("true|false|(.*\\.)?(has|hasValue|all|exists|contains|matches|\\w+With)\\(\\$*\\)");
        return typed && !CelSyntax.isConditional(cel) ? cel : Cel.compare(cel, "==", Cel.TRUE);
    }

    /** Returns the string that Kyverno substitutes for a scalar or null. */
    CelValue asText() {
        if (kind().isContainer()) {
            throw new NotConvertibleException("a list or an object is used as a string, and CEL cannot format JSON");
        }
        if (hint instanceof Constant(JsonNode value)) {
            return constant(value.asString()).validIf(validityExpr);
        }
        CelValue text = kind().isString()
                ? this
                : copy(
                        "string(" + cel + ")",
                        JsonShape.of(kind() == Kind.ANY ? Kind.STRING : Kind.LITERAL),
                        new NoHint());
        return hasValueExpr.equals(Cel.TRUE)
                ? text
                : of(text.orElse("'null'"), text.kind().or(Kind.NAME)).validIf(validityExpr);
    }
}
