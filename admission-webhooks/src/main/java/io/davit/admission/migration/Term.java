package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
import io.davit.admission.migration.Shape.Presence;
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
 * such as {@code ||} handles it, and any other error. CEL cannot catch errors, so a term carries a condition for each.
 */
final class Term {

    static final Term NULL = of("null", Kind.NULL).presentIf(Cel.FALSE);
    static final Term MISSING = NULL.foundIf(Cel.FALSE);

    private static final Pattern IDENTIFIER_PATTERN = Pattern.compile("(?!(in|true|false|null)$)[A-Za-z]\\w*");

    /** ASCII without wildcards, the operators of patterns, or JSON syntax. */
    private static final Pattern PLAIN_TEXT_PATTERN = Pattern.compile("[ -~&&[^*?|&!<>\\[{\"]]*");

    private final String cel;
    private final Shape shape;
    private String presentExpr = Cel.TRUE;
    private String foundExpr = Cel.TRUE;
    private String validityExpr = Cel.TRUE;
    private Form form = new Plain();

    /** Knowledge that makes the expressions derived from a term shorter. */
    private sealed interface Form {}

    private record Plain() implements Form {}

    private record Constant(JsonNode value) implements Form {}

    /** A path that can also be written as a CEL optional. */
    private record Path(String optional) implements Form {}

    /** A list whose expression yields an empty list where the value is null. */
    private record EmptyIfNull() implements Form {}

    private record Tuple(List<Term> members) implements Form {}

    private record Wrapper(String field, Term content) implements Form {}

    private record Choice(String condition, Term then, Term fallback) implements Form {}

    private Term(String cel, Shape shape) {
        this.cel = cel;
        this.shape = shape;
    }

    static Term of(String cel, Shape shape) {
        return new Term(cel, shape);
    }

    static Term of(String cel, Kind kind) {
        return new Term(cel, Shape.of(kind));
    }

    static Term constant(String text) {
        return constant(StringNode.valueOf(text));
    }

    static Term constant(JsonNode value) {
        if (value.isNull() || value.isMissingNode()) {
            return NULL;
        }
        if (value.isArray()) {
            return list(value.valueStream().map(Term::constant).toList());
        }
        Term term;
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
                            : TypedComparisons.isQuantityOrDuration(text) || ScalarPattern.isRange(text)
                                    ? Kind.LITERAL
                                    : Kind.NAME);
        } else {
            term = of(Json.text(value), value.isBoolean() ? Kind.BOOL : Kind.NUMBER);
        }
        return term.withForm(new Constant(value));
    }

    static Term list(List<Term> members) {
        Shape element = Shape.union(members.stream().map(Term::shape));
        boolean complete = members.stream().allMatch(each -> each.presentExpr.equals(Cel.TRUE));
        return of(
                        toHomogeneousExprs(members).toString(),
                        Shape.listOf(element.withPresence(complete ? Presence.OPTIONAL : Presence.NULLABLE)))
                .withForm(new Tuple(members))
                .dependingOn(members);
    }

    static Term map(List<Map.Entry<Term, Term>> entries) {
        List<Term> values = entries.stream().map(Map.Entry::getValue).toList();
        List<String> valueExprs = toHomogeneousExprs(values);
        boolean complete = values.stream().allMatch(each -> each.presentExpr.equals(Cel.TRUE));
        Shape value = Shape.union(values.stream().map(Term::shape))
                .withPresence(complete ? Presence.OPTIONAL : Presence.NULLABLE);
        Shape shape = Shape.of(Kind.MAP, _ -> value)
                .withKeyKind(entries.stream().map(each -> each.getKey().kind()).reduce(Kind.NAME, Kind::or));
        for (Map.Entry<Term, Term> each : entries) {
            if (each.getKey().constantString() instanceof String name) {
                shape = shape.withField(name, each.getValue().shape.withPresence(value.presence()));
            }
        }
        return of(
                        IntStream.range(0, valueExprs.size())
                                .mapToObj(i -> entries.get(i).getKey().cel + ": " + valueExprs.get(i))
                                .collect(Collectors.joining(", ", "{", "}")),
                        shape)
                .dependingOn(values);
    }

    /** Returns an object with one field. */
    static Term singleFieldObject(String field, Term content) {
        return map(List.of(Map.entry(constant(field), content))).withForm(new Wrapper(field, content));
    }

    /** Kubernetes requires the elements of a literal to have one type. */
    private static List<String> toHomogeneousExprs(List<Term> terms) {
        boolean same = terms.size() == 1 || terms.stream().allMatch(each -> each.constantString() != null);
        return terms.stream()
                .map(each -> same && each.presentExpr.equals(Cel.TRUE) ? each.cel : each.dynExpr())
                .toList();
    }

    /** Returns a list that may be null. Its expression must then yield an empty list. */
    static Term projection(String cel, Shape element, String existing) {
        return of(cel, Shape.listOf(element)).presentIf(existing).withForm(new EmptyIfNull());
    }

    /** Returns one of two terms, neither of which may be missing. */
    static Term choice(String condition, Term then, Term fallback) {
        if (condition.equals(Cel.TRUE) || condition.equals(Cel.FALSE)) {
            return condition.equals(Cel.TRUE) ? then : fallback;
        }
        if (fallback.presentExpr.equals(Cel.FALSE)) {
            return then.presentIf(condition);
        }
        boolean strings = then.kind().isString() && fallback.kind().isString();
        Term term = of(
                        Cel.conditional(condition, then.cel, strings ? fallback.cel : "dyn(" + fallback.cel + ")"),
                        then.shape.or(fallback.shape))
                .presentIf(Cel.booleanConditional(condition, then.presentExpr, fallback.presentExpr))
                .validIf(Cel.booleanConditional(condition, then.validityExpr, fallback.validityExpr));
        return term.withForm(new Choice(condition, then, fallback));
    }

    /** Returns the expression, which may be evaluated only where the value is {@link #presentExpr}. */
    String cel() {
        return cel;
    }

    Shape shape() {
        return shape;
    }

    Kind kind() {
        return shape.kind();
    }

    /** Returns the condition that the value is neither null nor missing. */
    String presentExpr() {
        return presentExpr;
    }

    /** Returns the condition that no field on the path to the value is missing. */
    String foundExpr() {
        return foundExpr;
    }

    /** Returns the condition that there is no error other than a missing field. */
    String validityExpr() {
        return validityExpr;
    }

    @Nullable
    JsonNode constantValue() {
        return form instanceof Constant(JsonNode value) ? value : null;
    }

    @Nullable
    String constantString() {
        return constantValue() instanceof StringNode text ? text.stringValue() : null;
    }

    /** Returns the elements of a list literal. */
    Optional<List<Term>> listElements() {
        return form instanceof Tuple(List<Term> members) ? Optional.of(members) : Optional.empty();
    }

    private Term copy(String otherCel, Shape otherShape, Form otherForm) {
        Term copy = new Term(otherCel, otherShape);
        copy.presentExpr = presentExpr;
        copy.foundExpr = foundExpr;
        copy.validityExpr = validityExpr;
        copy.form = otherForm;
        return copy;
    }

    private Term withForm(Form other) {
        return copy(cel, shape, other);
    }

    /** Returns the same value as read from a variable that holds {@link #cel}. */
    Term asVariable(String variable) {
        return copy(variable, shape, form instanceof EmptyIfNull ? form : new Plain());
    }

    /** Moves the value and its test for errors into variables of the policy. */
    Term extractVariables(String name, DraftVariables variables) {
        if (constantValue() != null || listElements().isPresent()) {
            return this;
        }
        Term term = asVariable(variables.declare(name, cel));
        if (!validityExpr.equals(Cel.TRUE)) {
            term.validityExpr = variables.declare(name + "IsDefined", validityExpr);
        }
        return term;
    }

    /** Returns a term whose expression fails where Kyverno reports an error. One without defaults already does. */
    Term failingIfInvalid() {
        return validityExpr.equals(Cel.TRUE) || !cel.contains("?")
                ? this
                : copy(Cel.failUnless(validityExpr, cel), shape, new Plain());
    }

    Term presentIf(String condition) {
        Term copy = withForm(condition.equals(Cel.TRUE) || form instanceof Tuple ? form : new Plain());
        copy.presentExpr = Cel.all(condition, presentExpr);
        return copy;
    }

    Term foundIf(String condition) {
        Term copy = presentIf(condition);
        copy.foundExpr = Cel.all(condition, foundExpr);
        copy.validityExpr = Cel.implies(condition, validityExpr);
        return copy;
    }

    Term validIf(String condition) {
        Term copy = withForm(form);
        copy.validityExpr = Cel.all(condition, validityExpr);
        return copy;
    }

    Term dependingOn(List<Term> operands) {
        return validIf(Cel.all(operands.stream().map(Term::validityExpr).toList()));
    }

    /** Returns the term for use where it is known to have a value. */
    Term assumePresent() {
        return of(cel, shape).withForm(form instanceof Path ? new Plain() : form);
    }

    /** Treats a missing field as null. */
    Term withMissingAsNull() {
        Term copy = withForm(form);
        copy.foundExpr = Cel.TRUE;
        return copy;
    }

    /** Treats every error as null. */
    Term withErrorsAsNull() {
        Term copy = withMissingAsNull().presentIf(validityExpr);
        copy.validityExpr = Cel.TRUE;
        return copy;
    }

    /** Returns the term for use where it is known to have no error. It may still be null. */
    Term assumeValid() {
        Term copy = foundExpr.equals(presentExpr) ? assumePresent() : withMissingAsNull();
        copy.validityExpr = Cel.TRUE;
        return copy;
    }

    /** Treats a missing field as an error. */
    Term withMissingAsError() {
        return assumeValid().validIf(Cel.all(validityExpr, foundExpr));
    }

    /** Treats null and a missing field as errors. */
    Term withNullAsError() {
        return assumePresent().validIf(Cel.all(validityExpr, presentExpr));
    }

    /** Treats a value whose type is known only at run time as null, unless it is a map or a list, as given. */
    Term narrowTo(Kind desired) {
        return kind() == Kind.ANY
                ? copy(cel, Shape.of(desired, shape.childShapes()), new Plain())
                        .presentIf(ifKindExpr(desired, _ -> Cel.TRUE))
                : this;
    }

    /** Returns the condition that a map has a key, whose value may be null. */
    String hasKeyExpr(Term key) {
        return copy(cel, Shape.of(kind(), _ -> Shape.of(Kind.ANY)), form).field(key).presentExpr;
    }

    Term field(String name) {
        return field(constant(name));
    }

    Term field(Term key) {
        String name = key.constantString();
        if (name != null && constantValue() instanceof ObjectNode object) {
            return object.has(name) ? constant(object.path(name)) : MISSING;
        }
        if (form instanceof Wrapper(String field, Term content) && field.equals(name)) {
            return content.validIf(validityExpr);
        }
        if (kind() != Kind.MAP && kind() != Kind.ANY) {
            return NULL.foundIf(foundExpr).validIf(validityExpr);
        }
        if (name != null && IDENTIFIER_PATTERN.matcher(name).matches()) {
            return childTerm("." + name, "has(" + Cel.toOperand(cel) + "." + name + ")", shape.field(name));
        }
        return childTerm(
                "[" + key.cel + "]",
                Cel.compare(key.cel, "in", cel),
                name == null ? shape.element() : shape.field(name));
    }

    /** Returns an element of a list, or null if the index is out of range. A negative index counts from the end. */
    Term element(String index) {
        if (kind() != Kind.LIST && kind() != Kind.ANY) {
            return NULL.foundIf(foundExpr).validIf(validityExpr);
        }
        String size = Cel.call(cel, "size");
        Term element = index.startsWith("-")
                ? withForm(new Plain())
                        .childTerm(
                                "[" + size + " - " + index.substring(1) + "]",
                                size + " >= " + index.substring(1),
                                shape.element())
                        .withForm(new Plain())
                : childTerm("[" + index + "]", size + " > " + index, shape.element());
        element.foundExpr = foundExpr;
        return element;
    }

    private Term childTerm(String access, String exists, Shape inner) {
        Term child = copy(Cel.toOperand(cel) + access, inner, new Plain());
        String optionalAccess = access.charAt(0) + "?" + access.substring(1);
        if (inner.presence() == Presence.REQUIRED) {
            return form instanceof Path(String optional) ? child.withForm(new Path(optional + access)) : child;
        }
        child.presentExpr = Cel.all(presentExpr, exists);
        if (inner.presence() == Presence.NULLABLE) {
            child.presentExpr = Cel.all(child.presentExpr, child.cel + " != null");
            child.foundExpr = Cel.all(foundExpr, Cel.implies(presentExpr, exists));
            return child;
        }
        if (form instanceof Path(String optional)) {
            child.form = new Path(optional + optionalAccess);
            child.presentExpr = optional + optionalAccess + ".hasValue()";
        } else if (presentExpr.equals(Cel.TRUE)) {
            child.form = new Path(Cel.toOperand(cel) + optionalAccess);
        }
        child.foundExpr = foundExpr.equals(presentExpr)
                ? child.presentExpr
                : Cel.all(foundExpr, Cel.implies(presentExpr, exists));
        return child;
    }

    /** Returns an expression for the value, or for a fallback of the same type if there is none. */
    String orElse(String fallback) {
        if (form instanceof Path(String optional)) {
            return optional + ".orValue(" + fallback + ")";
        }
        return form instanceof EmptyIfNull && fallback.equals(Cel.EMPTY_LIST)
                ? cel
                : Cel.conditional(presentExpr, cel, fallback);
    }

    /** Returns an expression of type {@code dyn}, which is null if there is no value. */
    String dynExpr() {
        return presentExpr.equals(Cel.TRUE) ? "dyn(" + cel + ")" : orElse("dyn(null)");
    }

    /** Applies a test to the value. The result without a value is {@code defaultValue}. */
    String testExpr(Function<Term, String> test, String defaultValue) {
        if (presentExpr.equals(Cel.FALSE)) {
            return defaultValue;
        }
        if (form instanceof Choice(String condition, Term first, Term second)) {
            return Cel.booleanConditional(
                    condition, first.testExpr(test, defaultValue), second.testExpr(test, defaultValue));
        }
        if (form instanceof Path || form instanceof EmptyIfNull) {
            // A default with the same result saves the test for presence.
            for (String json : defaultLiterals()) {
                Term fallback = constant(Json.parse(json));
                if (test.apply(fallback).equals(defaultValue)) {
                    return test.apply(
                            of(orElse(fallback.cel), kind() == Kind.QUANTITY ? Shape.of(Kind.LITERAL) : shape));
                }
            }
        }
        return Cel.booleanConditional(presentExpr, test.apply(assumePresent()), defaultValue);
    }

    private List<String> defaultLiterals() {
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
    String ifKindExpr(Kind desired, Function<Term, String> test) {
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
        return Cel.all(guard, test.apply(of(cel, Shape.of(desired, shape.childShapes()))));
    }

    /** Returns the condition that JMESPath regards the value as true. */
    String truthyExpr() {
        return testExpr(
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
                || !CelSyntax.isPrimary(cel)
                || CelSyntax.maskNestedContent(cel)
                        .matches("true|false|(.*\\.)?(has|hasValue|all|exists|contains|matches|\\w+With)\\(\\$*\\)");
        return typed && !CelSyntax.isConditional(cel) ? cel : Cel.compare(cel, "==", Cel.TRUE);
    }

    /** Returns the string that Kyverno substitutes for a scalar or null. */
    Term asText() {
        if (kind().isContainer()) {
            throw new NotConvertibleException("a list or an object is used as a string, and CEL cannot format JSON");
        }
        if (form instanceof Constant(JsonNode value)) {
            return constant(value.asString()).validIf(validityExpr);
        }
        Term text = kind().isString()
                ? this
                : copy("string(" + cel + ")", Shape.of(kind() == Kind.ANY ? Kind.STRING : Kind.LITERAL), new Plain());
        return presentExpr.equals(Cel.TRUE)
                ? text
                : of(text.orElse("'null'"), text.kind().or(Kind.NAME)).validIf(validityExpr);
    }
}
