package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.admission.migration.JsonShape.Presence;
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
    private final VariableTemplate template;

    /** Quoted tokens can contain variables, so the parser gets identifiers in their place. */
    private final Map<String, CelValue> literals = new HashMap<>();

    private final Map<String, CelValue> quotedNames = new HashMap<>();

    JmesPath(VariableScope scope, VariableTemplate template) {
        this.scope = scope;
        this.template = template;
    }

    /**
     * Translates an expression that may contain variables.
     *
     * @param input the value that it applies to; null for the scope
     */
    static CelValue translateQuery(String expression, @Nullable CelValue input, VariableScope scope) {
        VariableTemplate template = new VariableTemplate(scope);
        return new JmesPath(scope, template).translate(template.maskVariables(expression), input);
    }

    CelValue translate(String masked, @Nullable CelValue input) {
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
        return translateExpression(parsed, input).validIfAllValid(template.variablesIn(masked));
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

    private CelValue translateString(String masked) {
        return template.translateMasked(masked).asText().assumeValid();
    }

    private CelValue translateJsonLiteral(String masked) {
        if (masked.startsWith("_") && !template.translateMasked(masked).kind().isString()) {
            return template.translateMasked(masked).assumeValid();
        }
        return VariableTemplate.translateTree(Json.parse(masked), this::translateString);
    }

    private CelValue translateExpression(JmespathExpression expression, @Nullable CelValue input) {
        CelValue term = translateWithoutTypeCheck(expression, input);
        term.shape()
                .requireKnown("the JMESPath expression"
                        + (expression instanceof FieldExpression field
                                ? " at " + translateKey(field.getName()).cel()
                                : ""));
        return term;
    }

    private CelValue translateWithoutTypeCheck(JmespathExpression expression, @Nullable CelValue input) {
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
                CelValue map = translateExpression(each.getLeft(), input)
                        .withErrorsAsNull()
                        .narrowTo(Kind.MAP);
                yield map.kind() == Kind.MAP
                        ? translateProjection(CelLoop.values(map), null, each.getRight())
                        : CelValue.NULL;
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
                CelValue operand = translateOperand(not.getExpression(), input);
                yield CelValue.of(Cel.not(operand.truthyExpr()), Kind.BOOL).validIf(operand.validityExpr());
            }
            case ComparatorExpression each ->
                translateComparison(
                        translateOperand(each.getLeft(), input),
                        each.getComparator(),
                        translateOperand(each.getRight(), input));
            case FunctionExpression call ->
                new JmesFunction(call.getName(), translateOperands(call.getArguments(), input)).translate();
            case MultiSelectListExpression list ->
                propagateNull(input, CelValue.list(translateOperands(list.getExpressions(), input)));
            case MultiSelectHashExpression hash ->
                propagateNull(
                        input,
                        CelValue.map(hash.getExpressions().entrySet().stream()
                                .map(each -> Map.entry(
                                        translateKey(each.getKey()), translateOperand(each.getValue(), input)))
                                .toList()));
            default -> throw new NotConvertibleException("JMESPath slices and expression references are not supported");
        };
    }

    private CelValue translateOperand(JmespathExpression expression, @Nullable CelValue input) {
        return translateExpression(expression, input).withMissingAsNull();
    }

    private List<CelValue> translateOperands(List<JmespathExpression> expressions, @Nullable CelValue input) {
        return expressions.stream().map(each -> translateOperand(each, input)).toList();
    }

    private static CelValue propagateNull(@Nullable CelValue input, CelValue result) {
        return input == null ? result : result.withValueIf(input.hasValueExpr());
    }

    private static CelValue requireCurrentNode(@Nullable CelValue input) {
        if (input == null) {
            throw new NotConvertibleException("the variable @ is not supported; name the field instead");
        }
        return input;
    }

    private CelValue translateKey(String name) {
        return quotedNames.getOrDefault(name, translateString(name));
    }

    private CelValue translateField(String name, @Nullable CelValue input) {
        CelValue literal = literals.get(name);
        if (literal != null) {
            return literal;
        }
        String variable = translateKey(name).constantString();
        // Policies often have "" or false where their authors meant a literal.
        if (variable != null
                && variable.matches("|true|false|null")
                && (input == null || input.shape().field(variable).equals(JsonShape.UNDEFINED))) {
            return CelValue.MISSING;
        }
        if (input != null) {
            return input.narrowTo(Kind.MAP).field(translateKey(name));
        }
        if (variable == null) {
            throw new NotConvertibleException("a variable that holds a JMESPath expression is not supported");
        }
        return scope.resolveVariable(variable);
    }

    private CelValue translatePath(Subexpression path, @Nullable CelValue input) {
        JmespathExpression right = path.getRight();
        if (!path.isPipe() && right instanceof Subexpression rest && !rest.isPipe()) {
            return translatePath(
                    new Subexpression(new Subexpression(path.getLeft(), rest.getLeft()), rest.getRight()), input);
        }
        if (input == null
                && path.getLeft() instanceof FieldExpression root
                && root.getName().equals("request")
                && right instanceof FieldExpression field) {
            String name = "request." + translateKey(field.getName()).constantString();
            return quotedNames.containsKey(field.getName()) && name.equals(VariableScope.OBJECT_VARIABLE)
                    ? scope.resolveQuotedObject()
                    : scope.resolveVariable(name);
        }
        CelValue left =
                path.isPipe() ? translateOperand(path.getLeft(), input) : translateExpression(path.getLeft(), input);
        CelValue result = right instanceof FieldExpression || right instanceof IndexExpression
                ? translateExpression(right, left)
                : translateExpression(right, left.assumeValid())
                        .fieldExistsIf(left.fieldExistsExpr())
                        .validIf(left.validityExpr());
        return path.isPipe() ? result.withMissingAsNull() : result;
    }

    /** Flattens a list. Null elements may be dropped, because a projection always follows. */
    private static CelValue flatten(CelValue list) {
        if (list.listElements().isPresent()) {
            List<CelValue> parts = list.listElements().orElseThrow().stream()
                    .map(CelLoop::asList)
                    .toList();
            JsonShape element =
                    JsonShape.union(parts.stream().map(each -> each.shape().element()));
            return CelValue.of(
                            Cel.concat(parts.stream()
                                    .map(each -> each.orElse(Cel.EMPTY_LIST))
                                    .toList()),
                            JsonShape.listOf(element))
                    .withValueIf(list.hasValueExpr());
        }
        Kind element = list.shape().element().kind();
        if (list.kind() != Kind.LIST || (element != Kind.LIST && element != Kind.ANY)) {
            return list;
        }
        CelLoop loop = new CelLoop(list);
        // Without a depth, the type checker would guess the type of the elements.
        return CelValue.projection(
                Cel.call(loop.filter(loop.element().hasValueExpr()), "flatten", "1"),
                list.shape().element().element(),
                list.hasValueExpr());
    }

    private CelValue translateProjection(
            CelValue input, @Nullable JmespathExpression filter, JmespathExpression projection) {
        CelValue list = input.narrowTo(Kind.LIST);
        if (list.kind() != Kind.LIST) {
            return CelValue.NULL.validIf(list.validityExpr());
        }
        CelLoop loop = new CelLoop(list);
        CelValue selected =
                filter == null ? CelValue.constant(BooleanNode.TRUE) : translateOperand(filter, loop.element());
        CelValue value = translateOperand(projection, loop.element());
        return CelValue.projection(
                        loop.map(Cel.all(selected.truthyExpr(), value.hasValueExpr()), value.cel()),
                        value.shape().withPresence(Presence.OPTIONAL),
                        list.hasValueExpr())
                .validIf(loop.all(
                        Cel.all(selected.validityExpr(), Cel.implies(selected.truthyExpr(), value.validityExpr()))))
                .validIf(list.validityExpr());
    }

    private static CelValue translateOr(CelValue left, CelValue right) {
        if (left.cel().equals(VariableScope.OPERATION_VARIABLE)) {
            return left;
        }
        JsonShape shape = left.shape().or(right.shape());
        boolean sameType = shape.kind() != Kind.ANY
                && Cel.all(right.hasValueExpr(), right.validityExpr()).equals(Cel.TRUE);
        if (sameType
                && (right.truthyExpr().equals(Cel.FALSE)
                        || left.assumePresent().truthyExpr().equals(Cel.TRUE))) {
            return CelValue.of(left.orElse(right.cel()), shape).validIf(left.validityExpr());
        }
        CelValue first = left.kind() == Kind.BOOL ? CelValue.constant(BooleanNode.TRUE) : left.assumePresent();
        return CelValue.conditional(left.truthyExpr(), first, right).validIf(left.validityExpr());
    }

    private static CelValue translateAnd(CelValue left, CelValue right) {
        if (left.kind() == Kind.BOOL && left.hasValueExpr().equals(Cel.TRUE)) {
            return CelValue.conditional(left.truthyExpr(), right, CelValue.constant(BooleanNode.FALSE))
                    .validIf(left.validityExpr());
        }
        return CelValue.conditional(left.truthyExpr(), right, left.assumeValid())
                .validIf(left.validityExpr());
    }

    private static CelValue translateComparison(CelValue left, ComparatorType comparator, CelValue right) {
        CelValue result = switch (comparator) {
            case EQUAL -> CelValue.of(equalExpr(left, right), Kind.BOOL);
            case NOT_EQUAL -> CelValue.of(Cel.not(equalExpr(left, right)), Kind.BOOL);
            default ->
                CelValue.of(Cel.compare(left.cel(), comparator.toString(), right.cel()), Kind.BOOL)
                        .withValueIf(Cel.all(isNumberExpr(left), isNumberExpr(right)));
        };
        return result.validIfAllValid(List.of(left, right));
    }

    private static String isNumberExpr(CelValue term) {
        return term.testOrDefaultExpr(each -> each.testIfKindExpr(Kind.NUMBER, _ -> Cel.TRUE), Cel.FALSE);
    }

    /** Tests two values for equality, without conversions. */
    static String equalExpr(CelValue left, CelValue right) {
        if (!left.hasValueExpr().equals(Cel.TRUE) && !right.hasValueExpr().equals(Cel.TRUE)) {
            return Cel.compare(left.dynExpr(), "==", right.dynExpr());
        }
        return left.testOrDefaultExpr(
                first -> right.testOrDefaultExpr(second -> equalNonNullExpr(first, second), Cel.FALSE), Cel.FALSE);
    }

    private static String equalNonNullExpr(CelValue left, CelValue right) {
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
