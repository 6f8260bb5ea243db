package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * Translates the operators of Kyverno's conditions, with their implicit conversions. Every operator, also a negated
 * one, is false if the key is null.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/preconditions/#operators">Operators</a>
 */
final class ConditionOperators {

    private ConditionOperators() {}

    static String translate(Term key, String operator, Term value) {
        String name = operator.toLowerCase(Locale.ROOT);
        BiFunction<Term, Term, String> test = switch (name) {
            case "equal", "equals" -> ConditionOperators::equalExpr;
            case "notequal", "notequals" -> ConditionOperators::notEqualExpr;
            case "greaterthan" -> (left, right) -> compareExpr(left, ">", right);
            case "greaterthanorequals" -> (left, right) -> compareExpr(left, ">=", right);
            case "lessthan" -> (left, right) -> compareExpr(left, "<", right);
            case "lessthanorequals" -> (left, right) -> compareExpr(left, "<=", right);
            case "anyin" -> SetOperator.ANY_IN::translate;
            case "allin" -> SetOperator.ALL_IN::translate;
            case "anynotin" -> SetOperator.ANY_NOT_IN::translate;
            case "allnotin" -> SetOperator.ALL_NOT_IN::translate;
            case "in" -> SetOperator.ALL_IN::translateDeprecated;
            case "notin" -> SetOperator.ANY_NOT_IN::translateDeprecated;
            default -> throw new NotConvertibleException("the operator '" + operator + "' is not supported");
        };
        String ifValueIsNull = String.valueOf(name.startsWith("notequal"));
        return key.testExpr(left -> value.testExpr(right -> test.apply(left, right), ifValueIsNull), Cel.FALSE);
    }

    private static String equalExpr(Term key, Term value) {
        if (value.kind() == Kind.NAME
                || value.kind() == Kind.BOOL
                || value.kind().isContainer()) {
            return JmesPath.equalExpr(key, value);
        }
        return Cel.any(
                key.kind().isString() || value.kind().isString() ? Cel.FALSE : JmesPath.equalExpr(key, value),
                key.ifKindExpr(
                        Kind.STRING,
                        left -> Cel.any(
                                value.ifKindExpr(Kind.STRING, right -> equalStringsExpr(left, right)),
                                value.ifKindExpr(
                                        Kind.NUMBER,
                                        right -> Cel.all(
                                                TypedComparisons.isDurationExpr(left),
                                                TypedComparisons.compareDurationsExpr(
                                                        left, "==", TypedComparisons.secondsToDuration(right)))))),
                key.ifKindExpr(
                        Kind.NUMBER,
                        left -> value.ifKindExpr(
                                Kind.STRING,
                                right -> Cel.all(
                                        TypedComparisons.isNumberExpr(right),
                                        TypedComparisons.compareNumbersExpr(left, "==", right)))));
    }

    private static String equalStringsExpr(Term key, Term value) {
        if (key.kind() == Kind.NAME || !TypedComparisons.canMatchQuantityOrDuration(value)) {
            return Wildcards.matchesExpr(key, value);
        }
        return Cel.booleanConditional(
                areDurationsExpr(key, value),
                TypedComparisons.compareDurationsExpr(key, "==", value),
                Cel.booleanConditional(
                        TypedComparisons.isQuantityExpr(key),
                        Cel.all(
                                TypedComparisons.isQuantityExpr(value),
                                TypedComparisons.compareQuantitiesExpr(key, "==", value)),
                        Wildcards.matchesExpr(key, value)));
    }

    /** A quantity is neither equal nor unequal to a non-empty string that is not one. */
    private static String notEqualExpr(Term key, Term value) {
        String incomparable = key.kind() == Kind.NAME
                ? Cel.FALSE
                : key.ifKindExpr(
                        Kind.STRING,
                        left -> value.ifKindExpr(
                                Kind.STRING,
                                right -> Cel.all(
                                        TypedComparisons.isQuantityExpr(left),
                                        Cel.not(TypedComparisons.isQuantityExpr(right)),
                                        right.truthyExpr(),
                                        Cel.not(areDurationsExpr(left, right)))));
        return Cel.not(Cel.any(equalExpr(key, value), incomparable));
    }

    private static String areDurationsExpr(Term key, Term value) {
        return Cel.all(TypedComparisons.isQuantityExpr(key), TypedComparisons.isQuantityExpr(value))
                        .equals(Cel.TRUE)
                ? Cel.FALSE
                : Cel.all(TypedComparisons.isDurationExpr(key), TypedComparisons.isDurationExpr(value));
    }

    private static String compareExpr(Term key, String operator, Term value) {
        return Cel.any(
                key.ifKindExpr(
                        Kind.NUMBER,
                        left -> Cel.any(
                                value.ifKindExpr(
                                        Kind.NUMBER,
                                        right -> TypedComparisons.compareNumbersExpr(left, operator, right)),
                                value.ifKindExpr(
                                        Kind.STRING,
                                        right -> Cel.booleanConditional(
                                                TypedComparisons.isDurationExpr(right),
                                                TypedComparisons.compareDurationsExpr(
                                                        TypedComparisons.secondsToDuration(left), operator, right),
                                                Cel.all(
                                                        TypedComparisons.isNumberExpr(right),
                                                        TypedComparisons.compareNumbersExpr(left, operator, right)))))),
                key.ifKindExpr(
                        Kind.STRING,
                        left -> Cel.any(
                                value.ifKindExpr(
                                        Kind.NUMBER,
                                        right -> Cel.booleanConditional(
                                                TypedComparisons.isDurationExpr(left),
                                                TypedComparisons.compareDurationsExpr(
                                                        left, operator, TypedComparisons.secondsToDuration(right)),
                                                Cel.all(
                                                        TypedComparisons.isNumberExpr(left),
                                                        TypedComparisons.compareNumbersExpr(left, operator, right)))),
                                value.ifKindExpr(Kind.STRING, right -> compareStringsExpr(left, operator, right)))));
    }

    private static String compareStringsExpr(Term key, String operator, Term value) {
        return Cel.any(
                Cel.all(areDurationsExpr(key, value), TypedComparisons.compareDurationsExpr(key, operator, value)),
                Cel.all(
                        TypedComparisons.isQuantityExpr(key),
                        TypedComparisons.isQuantityExpr(value),
                        TypedComparisons.compareQuantitiesExpr(key, operator, value)),
                Cel.all(
                        TypedComparisons.isNumberExpr(key),
                        TypedComparisons.isDurationExpr(value),
                        Cel.not(TypedComparisons.isQuantityExpr(value)),
                        TypedComparisons.compareDurationsExpr(
                                TypedComparisons.secondsToDuration(key), operator, value)),
                Cel.all(
                        TypedComparisons.isVersionExpr(key),
                        TypedComparisons.isVersionExpr(value),
                        TypedComparisons.compareVersionsExpr(key, operator, value)));
    }
}
