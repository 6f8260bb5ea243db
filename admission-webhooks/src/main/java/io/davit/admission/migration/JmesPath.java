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

    private static final Pattern QUOTED_TOKEN_PATTERN =
            Pattern.compile("(?s)'(?:\\\\'|[^'])*+'|`(?:\\\\.|[^`])*+`|\"(?:\\\\.|[^\"])*+\"");

    private final VariableScope scope;
    private final Template template;

    /** Quoted tokens can contain variables, so the parser gets identifiers in their place. */
    private final Map<String, Term> literals = new HashMap<>();

    private final Map<String, Term> quotedNames = new HashMap<>();

    JmesPath(VariableScope scope, Template template) {
        this.scope = scope;
        this.template = template;
    }

    /**
     * Translates an expression that may contain variables.
     *
     * @param input the value that it applies to; null for the scope
     */
    static Term translateQuery(String expression, @Nullable Term input, VariableScope scope) {
        Template template = new Template(scope);
        return new JmesPath(scope, template).translate(template.maskVariables(expression), input);
    }

    Term translate(String masked, @Nullable Term input) {
        if (masked.length() > MAX_LENGTH) {
            throw new NotConvertibleException("a JMESPath expression is longer than " + MAX_LENGTH + " characters");
        }
        JmespathExpression parsed;
        try {
            parsed = JmespathExpression.parse(
                    QUOTED_TOKEN_PATTERN.matcher(masked.strip()).replaceAll(each -> registerQuotedToken(each.group())));
        } catch (JmespathException | ApiException e) {
            throw new NotConvertibleException(
                    "'" + PolicyDraft.toSingleLine(masked) + "' is not a valid JMESPath expression");
        }
        return translateExpression(parsed, input).dependingOn(template.variablesIn(masked));
    }

    private String registerQuotedToken(String token) {
        String name = "__quoted" + (literals.size() + quotedNames.size());
        String content = token.substring(1, token.length() - 1);
        switch (token.charAt(0)) {
            case '"' -> quotedNames.put(name, translateString(Json.parse(token).asString()));
            case '\'' -> literals.put(name, translateString(content.replace("\\'", "'")));
            default -> literals.put(name, translateJsonLiteral(content.strip().replace("\\`", "`")));
        }
        return name;
    }

    private Term translateString(String masked) {
        return template.translateMasked(masked).asText().assumeValid();
    }

    private Term translateJsonLiteral(String masked) {
        if (masked.startsWith("_") && !template.translateMasked(masked).kind().isString()) {
            return template.translateMasked(masked).assumeValid();
        }
        return Template.translateTree(Json.parse(masked), this::translateString);
    }

    private Term translateExpression(JmespathExpression expression, @Nullable Term input) {
        Term term = translateUnchecked(expression, input);
        term.shape()
                .requireKnown("the JMESPath expression"
                        + (expression instanceof FieldExpression field
                                ? " at " + translateKey(field.getName()).cel()
                                : ""));
        return term;
    }

    private Term translateUnchecked(JmespathExpression expression, @Nullable Term input) {
        return switch (expression) {
            case FieldExpression field -> translateField(field.getName(), input);
            case CurrentExpression _ -> requireCurrentNode(input);
            case IndexExpression index ->
                requireCurrentNode(input).narrowTo(Kind.LIST).element(String.valueOf(index.getIndex()));
            case Subexpression path -> translatePath(path, input);
            case FlattenExpression flatten ->
                flatten(translateExpression(flatten.getExpression(), input)
                        .withErrorsAsNull()
                        .narrowTo(Kind.LIST));
            case ObjectProjectionExpression each
            when each.getRight() instanceof Subexpression ->
                throw new NotConvertibleException("only one field can follow .* in a JMESPath expression");
            case ObjectProjectionExpression each -> {
                Term map = translateExpression(each.getLeft(), input)
                        .withErrorsAsNull()
                        .narrowTo(Kind.MAP);
                yield map.kind() == Kind.MAP
                        ? translateProjection(CelLoop.values(map), null, each.getRight())
                        : Term.NULL;
            }
            case ProjectionExpression each ->
                translateProjection(translateOperand(each.getLeft(), input), null, each.getRight());
            case FilterProjectionExpression each ->
                translateProjection(
                        translateExpression(each.getLeft(), input).withErrorsAsNull(),
                        each.getComparison(),
                        each.getRight());
            case OrExpression or ->
                translateOr(translateOperand(or.getLeft(), input), translateOperand(or.getRight(), input));
            case AndExpression and ->
                translateAnd(translateOperand(and.getLeft(), input), translateOperand(and.getRight(), input));
            case NotExpression not -> {
                Term operand = translateOperand(not.getExpression(), input);
                yield Term.of(Cel.not(operand.truthyExpr()), Kind.BOOL).validIf(operand.validityExpr());
            }
            case ComparatorExpression each ->
                translateComparison(
                        translateOperand(each.getLeft(), input),
                        each.getComparator(),
                        translateOperand(each.getRight(), input));
            case FunctionExpression call ->
                new JmesFunction(call.getName(), translateOperands(call.getArguments(), input)).translate();
            case MultiSelectListExpression list ->
                propagateNull(input, Term.list(translateOperands(list.getExpressions(), input)));
            case MultiSelectHashExpression hash ->
                propagateNull(
                        input,
                        Term.map(hash.getExpressions().entrySet().stream()
                                .map(each -> Map.entry(
                                        translateKey(each.getKey()), translateOperand(each.getValue(), input)))
                                .toList()));
            default -> throw new NotConvertibleException("JMESPath slices and expression references are not supported");
        };
    }

    private Term translateOperand(JmespathExpression expression, @Nullable Term input) {
        return translateExpression(expression, input).withMissingAsNull();
    }

    private List<Term> translateOperands(List<JmespathExpression> expressions, @Nullable Term input) {
        return expressions.stream().map(each -> translateOperand(each, input)).toList();
    }

    private static Term propagateNull(@Nullable Term input, Term result) {
        return input == null ? result : result.presentIf(input.presentExpr());
    }

    private static Term requireCurrentNode(@Nullable Term input) {
        if (input == null) {
            throw new NotConvertibleException("the variable @ is not supported; name the field instead");
        }
        return input;
    }

    private Term translateKey(String name) {
        return quotedNames.getOrDefault(name, translateString(name));
    }

    private Term translateField(String name, @Nullable Term input) {
        Term literal = literals.get(name);
        if (literal != null) {
            return literal;
        }
        String variable = translateKey(name).constantString();
        // Policies often have "" or false where their authors meant a literal.
        if (variable != null
                && variable.matches("|true|false|null")
                && (input == null || input.shape().field(variable).equals(Shape.UNDEFINED))) {
            return Term.MISSING;
        }
        if (input != null) {
            return input.narrowTo(Kind.MAP).field(translateKey(name));
        }
        if (variable == null) {
            throw new NotConvertibleException("a variable that holds a JMESPath expression is not supported");
        }
        return scope.resolveVariable(variable);
    }

    private Term translatePath(Subexpression path, @Nullable Term input) {
        JmespathExpression right = path.getRight();
        if (!path.isPipe() && right instanceof Subexpression rest && !rest.isPipe()) {
            return translatePath(
                    new Subexpression(new Subexpression(path.getLeft(), rest.getLeft()), rest.getRight()), input);
        }
        if (input == null
                && path.getLeft() instanceof FieldExpression root
                && root.getName().equals("request")
                && right instanceof FieldExpression field) {
            return scope.resolveVariable(
                    "request." + translateKey(field.getName()).constantString());
        }
        Term left =
                path.isPipe() ? translateOperand(path.getLeft(), input) : translateExpression(path.getLeft(), input);
        Term result = right instanceof FieldExpression || right instanceof IndexExpression
                ? translateExpression(right, left)
                : translateExpression(right, left.assumeValid())
                        .foundIf(left.foundExpr())
                        .validIf(left.validityExpr());
        return path.isPipe() ? result.withMissingAsNull() : result;
    }

    /** Flattens a list. Null elements may be dropped, because a projection always follows. */
    private static Term flatten(Term list) {
        if (list.listElements().isPresent()) {
            List<Term> parts = list.listElements().orElseThrow().stream()
                    .map(CelLoop::asList)
                    .toList();
            Shape element = Shape.union(parts.stream().map(each -> each.shape().element()));
            return Term.of(
                            Cel.concat(parts.stream()
                                    .map(each -> each.orElse(Cel.EMPTY_LIST))
                                    .toList()),
                            Shape.listOf(element))
                    .presentIf(list.presentExpr());
        }
        Kind element = list.shape().element().kind();
        if (list.kind() != Kind.LIST || (element != Kind.LIST && element != Kind.ANY)) {
            return list;
        }
        CelLoop loop = new CelLoop(list);
        // Without a depth, the type checker would guess the type of the elements.
        return Term.projection(
                Cel.call(loop.filter(loop.element().presentExpr()), "flatten", "1"),
                list.shape().element().element(),
                list.presentExpr());
    }

    private Term translateProjection(Term input, @Nullable JmespathExpression filter, JmespathExpression projection) {
        Term list = input.narrowTo(Kind.LIST);
        if (list.kind() != Kind.LIST) {
            return Term.NULL.validIf(list.validityExpr());
        }
        CelLoop loop = new CelLoop(list);
        Term selected = filter == null ? Term.constant(BooleanNode.TRUE) : translateOperand(filter, loop.element());
        Term value = translateOperand(projection, loop.element());
        return Term.projection(
                        loop.map(Cel.all(selected.truthyExpr(), value.presentExpr()), value.cel()),
                        value.shape().withPresence(Presence.OPTIONAL),
                        list.presentExpr())
                .validIf(loop.all(
                        Cel.all(selected.validityExpr(), Cel.implies(selected.truthyExpr(), value.validityExpr()))))
                .validIf(list.validityExpr());
    }

    private static Term translateOr(Term left, Term right) {
        if (left.cel().equals(VariableScope.OPERATION_VARIABLE)) {
            return left;
        }
        Shape shape = left.shape().or(right.shape());
        boolean sameType = shape.kind() != Kind.ANY
                && Cel.all(right.presentExpr(), right.validityExpr()).equals(Cel.TRUE);
        if (sameType
                && (right.truthyExpr().equals(Cel.FALSE)
                        || left.assumePresent().truthyExpr().equals(Cel.TRUE))) {
            return Term.of(left.orElse(right.cel()), shape).validIf(left.validityExpr());
        }
        Term first = left.kind() == Kind.BOOL ? Term.constant(BooleanNode.TRUE) : left.assumePresent();
        return Term.choice(left.truthyExpr(), first, right).validIf(left.validityExpr());
    }

    private static Term translateAnd(Term left, Term right) {
        if (left.kind() == Kind.BOOL && left.presentExpr().equals(Cel.TRUE)) {
            return Term.choice(left.truthyExpr(), right, Term.constant(BooleanNode.FALSE))
                    .validIf(left.validityExpr());
        }
        return Term.choice(left.truthyExpr(), right, left.assumeValid()).validIf(left.validityExpr());
    }

    private static Term translateComparison(Term left, ComparatorType comparator, Term right) {
        Term result = switch (comparator) {
            case EQUAL -> Term.of(equalExpr(left, right), Kind.BOOL);
            case NOT_EQUAL -> Term.of(Cel.not(equalExpr(left, right)), Kind.BOOL);
            default ->
                Term.of(Cel.compare(left.cel(), comparator.toString(), right.cel()), Kind.BOOL)
                        .presentIf(Cel.all(isNumberExpr(left), isNumberExpr(right)));
        };
        return result.dependingOn(List.of(left, right));
    }

    private static String isNumberExpr(Term term) {
        return term.testExpr(each -> each.ifKindExpr(Kind.NUMBER, _ -> Cel.TRUE), Cel.FALSE);
    }

    /** Tests two values for equality, without conversions. */
    static String equalExpr(Term left, Term right) {
        if (!left.presentExpr().equals(Cel.TRUE) && !right.presentExpr().equals(Cel.TRUE)) {
            return Cel.compare(left.dynExpr(), "==", right.dynExpr());
        }
        return left.testExpr(first -> right.testExpr(second -> equalNonNullExpr(first, second), Cel.FALSE), Cel.FALSE);
    }

    private static String equalNonNullExpr(Term left, Term right) {
        if (left.kind() == Kind.NUMBER && right.kind() == Kind.NUMBER) {
            return TypedComparisons.compareNumbersExpr(left, "==", right);
        }
        if (left.constantValue() != null && right.constantValue() != null) {
            return String.valueOf(Objects.equals(left.constantValue(), right.constantValue()));
        }
        if (left.kind() == Kind.BOOL && right.constantValue() instanceof BooleanNode bool) {
            return bool.booleanValue() ? left.isTrueExpr() : Cel.not(left.isTrueExpr());
        }
        boolean typesKnown =
                Stream.of(left, right).noneMatch(each -> each.kind() == Kind.ANY || each.kind() == Kind.INT_OR_STRING);
        return typesKnown && left.kind().or(right.kind()) == Kind.ANY
                ? Cel.FALSE
                : Cel.compare(left.cel(), "==", right.cel());
    }
}
