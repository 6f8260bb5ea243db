package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
import io.davit.admission.migration.Shape.Presence;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.smithy.jmespath.JmespathException;
import software.amazon.smithy.jmespath.JmespathExpression;
import software.amazon.smithy.jmespath.ast.AndExpression;
import software.amazon.smithy.jmespath.ast.ComparatorExpression;
import software.amazon.smithy.jmespath.ast.ComparatorType;
import software.amazon.smithy.jmespath.ast.CurrentExpression;
import software.amazon.smithy.jmespath.ast.FieldExpression;
import software.amazon.smithy.jmespath.ast.FilterProjectionExpression;
import software.amazon.smithy.jmespath.ast.FlattenExpression;
import software.amazon.smithy.jmespath.ast.FunctionExpression;
import software.amazon.smithy.jmespath.ast.IndexExpression;
import software.amazon.smithy.jmespath.ast.MultiSelectHashExpression;
import software.amazon.smithy.jmespath.ast.MultiSelectListExpression;
import software.amazon.smithy.jmespath.ast.NotExpression;
import software.amazon.smithy.jmespath.ast.ObjectProjectionExpression;
import software.amazon.smithy.jmespath.ast.OrExpression;
import software.amazon.smithy.jmespath.ast.ProjectionExpression;
import software.amazon.smithy.jmespath.ast.Subexpression;
import tools.jackson.databind.node.BooleanNode;

/**
 * Translates one JMESPath expression. Kyverno's dialect differs from the specification in that a missing field is an
 * error, unless it is the operand of an operator, a function or a projection.
 *
 * @see <a href="https://jmespath.org/specification.html">JMESPath Specification</a>
 */
final class JmesPath {

    /** Bounds the recursion of the parser. */
    private static final int MAX_LENGTH = 2000;

    private static final Pattern QUOTED =
            Pattern.compile("(?s)'(?:\\\\'|[^'])*+'|`(?:\\\\.|[^`])*+`|\"(?:\\\\.|[^\"])*+\"");

    private final Scope scope;
    private final Template template;

    /** Quoted tokens can contain variables, so the parser gets identifiers in their place. */
    private final Map<String, Term> literals = new HashMap<>();

    private final Map<String, Term> quotedNames = new HashMap<>();

    JmesPath(Scope scope, Template template) {
        this.scope = scope;
        this.template = template;
    }

    /**
     * Translates an expression that may contain variables.
     *
     * @param input the value that it applies to; null for the scope
     */
    static Term of(String expression, @Nullable Term input, Scope scope) {
        Template template = new Template(scope);
        return new JmesPath(scope, template).translate(template.mask(expression), input);
    }

    Term translate(String masked, @Nullable Term input) {
        if (masked.length() > MAX_LENGTH) {
            throw new NotConvertibleException("a JMESPath expression is longer than " + MAX_LENGTH + " characters");
        }
        JmespathExpression parsed;
        try {
            parsed = JmespathExpression.parse(
                    QUOTED.matcher(masked.strip()).replaceAll(each -> identifier(each.group())));
        } catch (JmespathException | ApiException e) {
            throw new NotConvertibleException(
                    "'" + PolicyDraft.oneLine(masked) + "' is not a valid JMESPath expression");
        }
        return term(parsed, input).dependingOn(template.variablesIn(masked));
    }

    private String identifier(String token) {
        String name = "__quoted" + (literals.size() + quotedNames.size());
        String content = token.substring(1, token.length() - 1);
        switch (token.charAt(0)) {
            case '"' -> quotedNames.put(name, string(Json.parse(token).asString()));
            case '\'' -> literals.put(name, string(content.replace("\\'", "'")));
            default -> literals.put(name, json(content.strip().replace("\\`", "`")));
        }
        return name;
    }

    private Term string(String masked) {
        return template.term(masked).text().assumeValid();
    }

    private Term json(String masked) {
        if (masked.startsWith("_") && !template.term(masked).kind().isString()) {
            return template.term(masked).assumeValid();
        }
        return Template.translateTree(Json.parse(masked), this::string);
    }

    private Term term(JmespathExpression expression, @Nullable Term input) {
        Term term = translateUnchecked(expression, input);
        term.shape()
                .requireKnown("the JMESPath expression"
                        + (expression instanceof FieldExpression field
                                ? " at " + key(field.getName()).cel()
                                : ""));
        return term;
    }

    private Term translateUnchecked(JmespathExpression expression, @Nullable Term input) {
        return switch (expression) {
            case FieldExpression field -> field(field.getName(), input);
            case CurrentExpression _ -> current(input);
            case IndexExpression index -> current(input).narrowTo(Kind.LIST).element(String.valueOf(index.getIndex()));
            case Subexpression path -> path(path, input);
            case FlattenExpression flatten ->
                flatten(term(flatten.getExpression(), input).ignoringErrors().narrowTo(Kind.LIST));
            case ObjectProjectionExpression each
            when each.getRight() instanceof Subexpression ->
                throw new NotConvertibleException("only one field can follow .* in a JMESPath expression");
            case ObjectProjectionExpression each -> {
                Term map = term(each.getLeft(), input).ignoringErrors().narrowTo(Kind.MAP);
                yield map.kind() == Kind.MAP ? project(Loop.values(map), null, each.getRight()) : Term.NULL;
            }
            case ProjectionExpression each -> project(operand(each.getLeft(), input), null, each.getRight());
            case FilterProjectionExpression each ->
                project(term(each.getLeft(), input).ignoringErrors(), each.getComparison(), each.getRight());
            case OrExpression or -> or(operand(or.getLeft(), input), operand(or.getRight(), input));
            case AndExpression and -> and(operand(and.getLeft(), input), operand(and.getRight(), input));
            case NotExpression not -> {
                Term operand = operand(not.getExpression(), input);
                yield Term.of(Cel.not(operand.truthy()), Kind.BOOL).validIf(operand.valid());
            }
            case ComparatorExpression each ->
                compare(operand(each.getLeft(), input), each.getComparator(), operand(each.getRight(), input));
            case FunctionExpression call ->
                new JmesFunction(call.getName(), operands(call.getArguments(), input)).translate();
            case MultiSelectListExpression list -> unlessNull(input, Term.list(operands(list.getExpressions(), input)));
            case MultiSelectHashExpression hash ->
                unlessNull(
                        input,
                        Term.map(hash.getExpressions().entrySet().stream()
                                .map(each -> Map.entry(key(each.getKey()), operand(each.getValue(), input)))
                                .toList()));
            default -> throw new NotConvertibleException("JMESPath slices and expression references are not supported");
        };
    }

    private Term operand(JmespathExpression expression, @Nullable Term input) {
        return term(expression, input).lenient();
    }

    private List<Term> operands(List<JmespathExpression> expressions, @Nullable Term input) {
        return expressions.stream().map(each -> operand(each, input)).toList();
    }

    private static Term unlessNull(@Nullable Term input, Term result) {
        return input == null ? result : result.presentIf(input.present());
    }

    private static Term current(@Nullable Term input) {
        if (input == null) {
            throw new NotConvertibleException("the variable @ is not supported; name the field instead");
        }
        return input;
    }

    private Term key(String name) {
        return quotedNames.getOrDefault(name, string(name));
    }

    private Term field(String name, @Nullable Term input) {
        Term literal = literals.get(name);
        if (literal != null) {
            return literal;
        }
        String variable = key(name).constantText();
        // Policies often have "" or false where their authors meant a literal.
        if (variable != null
                && variable.matches("|true|false|null")
                && (input == null || input.shape().field(variable).equals(Shape.UNDEFINED))) {
            return Term.MISSING;
        }
        if (input != null) {
            return input.narrowTo(Kind.MAP).field(key(name));
        }
        if (variable == null) {
            throw new NotConvertibleException("a variable that holds a JMESPath expression is not supported");
        }
        return scope.variable(variable);
    }

    private Term path(Subexpression path, @Nullable Term input) {
        JmespathExpression right = path.getRight();
        if (!path.isPipe() && right instanceof Subexpression rest && !rest.isPipe()) {
            return path(new Subexpression(new Subexpression(path.getLeft(), rest.getLeft()), rest.getRight()), input);
        }
        if (input == null
                && path.getLeft() instanceof FieldExpression root
                && root.getName().equals("request")
                && right instanceof FieldExpression field) {
            return scope.variable("request." + key(field.getName()).constantText());
        }
        Term left = path.isPipe() ? operand(path.getLeft(), input) : term(path.getLeft(), input);
        Term result = right instanceof FieldExpression || right instanceof IndexExpression
                ? term(right, left)
                : term(right, left.assumeValid()).foundIf(left.found()).validIf(left.valid());
        return path.isPipe() ? result.lenient() : result;
    }

    /** Flattens a list. Null elements may be dropped, because a projection always follows. */
    private static Term flatten(Term list) {
        if (list.members().isPresent()) {
            List<Term> parts =
                    list.members().orElseThrow().stream().map(Loop::asList).toList();
            Shape element = Shape.union(parts.stream().map(each -> each.shape().element()));
            return Term.of(
                            Cel.concat(parts.stream()
                                    .map(each -> each.orElse(Cel.EMPTY_LIST))
                                    .toList()),
                            Shape.listOf(element))
                    .presentIf(list.present());
        }
        Kind element = list.shape().element().kind();
        if (list.kind() != Kind.LIST || (element != Kind.LIST && element != Kind.ANY)) {
            return list;
        }
        Loop loop = new Loop(list);
        // Without a depth, the type checker would guess the type of the elements.
        return Term.projection(
                Cel.call(loop.filter(loop.element().present()), "flatten", "1"),
                list.shape().element().element(),
                list.present());
    }

    private Term project(Term input, @Nullable JmespathExpression filter, JmespathExpression projection) {
        Term list = input.narrowTo(Kind.LIST);
        if (list.kind() != Kind.LIST) {
            return Term.NULL.validIf(list.valid());
        }
        Loop loop = new Loop(list);
        Term selected = filter == null ? Term.constant(BooleanNode.TRUE) : operand(filter, loop.element());
        Term value = operand(projection, loop.element());
        return Term.projection(
                        loop.map(Cel.all(selected.truthy(), value.present()), value.cel()),
                        value.shape().with(Presence.OPTIONAL),
                        list.present())
                .validIf(loop.all(Cel.all(selected.valid(), Cel.implies(selected.truthy(), value.valid()))))
                .validIf(list.valid());
    }

    private static Term or(Term left, Term right) {
        if (left.cel().equals(Scope.OPERATION)) {
            return left;
        }
        Shape shape = left.shape().or(right.shape());
        boolean sameType = shape.kind() != Kind.ANY
                && Cel.all(right.present(), right.valid()).equals(Cel.TRUE);
        if (sameType
                && (right.truthy().equals(Cel.FALSE)
                        || left.assumePresent().truthy().equals(Cel.TRUE))) {
            return Term.of(left.orElse(right.cel()), shape).validIf(left.valid());
        }
        Term first = left.kind() == Kind.BOOL ? Term.constant(BooleanNode.TRUE) : left.assumePresent();
        return Term.choice(left.truthy(), first, right).validIf(left.valid());
    }

    private static Term and(Term left, Term right) {
        if (left.kind() == Kind.BOOL && left.present().equals(Cel.TRUE)) {
            return Term.choice(left.truthy(), right, Term.constant(BooleanNode.FALSE))
                    .validIf(left.valid());
        }
        return Term.choice(left.truthy(), right, left.assumeValid()).validIf(left.valid());
    }

    private static Term compare(Term left, ComparatorType comparator, Term right) {
        Term result = switch (comparator) {
            case EQUAL -> Term.of(equal(left, right), Kind.BOOL);
            case NOT_EQUAL -> Term.of(Cel.not(equal(left, right)), Kind.BOOL);
            default ->
                Term.of(Cel.compare(left.cel(), comparator.toString(), right.cel()), Kind.BOOL)
                        .presentIf(Cel.all(isNumber(left), isNumber(right)));
        };
        return result.dependingOn(List.of(left, right));
    }

    private static String isNumber(Term term) {
        return term.test(each -> each.ifKind(Kind.NUMBER, _ -> Cel.TRUE), Cel.FALSE);
    }

    /** Tests two values for equality, without conversions. */
    static String equal(Term left, Term right) {
        if (!left.present().equals(Cel.TRUE) && !right.present().equals(Cel.TRUE)) {
            return Cel.compare(left.dynamic(), "==", right.dynamic());
        }
        return left.test(first -> right.test(second -> equalNonNull(first, second), Cel.FALSE), Cel.FALSE);
    }

    private static String equalNonNull(Term left, Term right) {
        if (left.kind() == Kind.NUMBER && right.kind() == Kind.NUMBER) {
            return Amounts.compareNumbers(left, "==", right);
        }
        if (left.value() != null && right.value() != null) {
            return String.valueOf(Objects.equals(left.value(), right.value()));
        }
        if (left.kind() == Kind.BOOL && right.value() instanceof BooleanNode bool) {
            return bool.booleanValue() ? left.isTrue() : Cel.not(left.isTrue());
        }
        boolean known =
                Stream.of(left, right).noneMatch(each -> each.kind() == Kind.ANY || each.kind() == Kind.INT_OR_STRING);
        return known && left.kind().or(right.kind()) == Kind.ANY
                ? Cel.FALSE
                : Cel.compare(left.cel(), "==", right.cel());
    }
}
