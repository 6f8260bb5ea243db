package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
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

    static String translate(CelValue key, String operator, CelValue value) {
        String name = operator.toLowerCase(Locale.ROOT);
        BiFunction<CelValue, CelValue, String> test = switch (name) {
            case "equal", "equals" -> ConditionOperators::equalExpr;
            case "notequal", "notequals" -> ConditionOperators::notEqualExpr;
            case "greaterthan" -> (left, right) -> compareExpr(left, ">", right);
            case "greaterthanorequals" -> (left, right) -> compareExpr(left, ">=", right);
            case "lessthan" -> (left, right) -> compareExpr(left, "<", right);
            case "lessthanorequals" -> (left, right) -> compareExpr(left, "<=", right);
            case "anyin" -> MembershipOperator.ANY_IN::translate;
            case "allin" -> MembershipOperator.ALL_IN::translate;
            case "anynotin" -> MembershipOperator.ANY_NOT_IN::translate;
            case "allnotin" -> MembershipOperator.ALL_NOT_IN::translate;
            case "in" -> MembershipOperator.ALL_IN::translateLegacyInOperator;
            case "notin" -> MembershipOperator.ANY_NOT_IN::translateLegacyInOperator;
            default -> throw new NotConvertibleException("the operator '" + operator + "' is not supported");
        };
        String ifValueIsNull = String.valueOf(name.startsWith("notequal"));
        return key.testOrDefaultExpr(
                left -> value.testOrDefaultExpr(right -> test.apply(left, right), ifValueIsNull), Cel.FALSE);
    }

    private static String equalExpr(CelValue key, CelValue value) {
        if (value.kind() == Kind.NAME
                || value.kind() == Kind.BOOL
                || value.kind().isContainer()) {
            return JmesPath.equalExpr(key, value);
        }
        return Cel.any(
                key.kind().isString() || value.kind().isString() ? Cel.FALSE : JmesPath.equalExpr(key, value),
                key.testIfKindExpr(
                        Kind.STRING,
                        left -> Cel.any(
                                value.testIfKindExpr(Kind.STRING, right -> equalStringsExpr(left, right)),
                                value.testIfKindExpr(
                                        Kind.NUMBER,
                                        right -> Cel.all(
                                                TypedComparisons.isDurationExpr(left),
                                                TypedComparisons.compareDurationsExpr(
                                                        left, "==", TypedComparisons.secondsToDuration(right)))))),
                key.testIfKindExpr(
                        Kind.NUMBER,
                        left -> value.testIfKindExpr(
                                Kind.STRING,
                                right -> Cel.all(
                                        TypedComparisons.isNumberExpr(right),
                                        TypedComparisons.compareNumbersExpr(left, "==", right)))));
    }

    private static String equalStringsExpr(CelValue key, CelValue value) {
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
    private static String notEqualExpr(CelValue key, CelValue value) {
        String incomparable = key.kind() == Kind.NAME
                ? Cel.FALSE
                : key.testIfKindExpr(
                        Kind.STRING,
                        left -> value.testIfKindExpr(
                                Kind.STRING,
                                right -> Cel.all(
                                        TypedComparisons.isQuantityExpr(left),
                                        Cel.not(TypedComparisons.isQuantityExpr(right)),
                                        right.truthyExpr(),
                                        Cel.not(areDurationsExpr(left, right)))));
        return Cel.not(Cel.any(equalExpr(key, value), incomparable));
    }

    private static String areDurationsExpr(CelValue key, CelValue value) {
        return Cel.all(TypedComparisons.isQuantityExpr(key), TypedComparisons.isQuantityExpr(value))
                        .equals(Cel.TRUE)
                ? Cel.FALSE
                : Cel.all(TypedComparisons.isDurationExpr(key), TypedComparisons.isDurationExpr(value));
    }

    private static String compareExpr(CelValue key, String operator, CelValue value) {
        return Cel.any(
                key.testIfKindExpr(
                        Kind.NUMBER,
                        left -> Cel.any(
                                value.testIfKindExpr(
                                        Kind.NUMBER,
                                        right -> TypedComparisons.compareNumbersExpr(left, operator, right)),
                                value.testIfKindExpr(
                                        Kind.STRING,
                                        right -> Cel.booleanConditional(
                                                TypedComparisons.isDurationExpr(right),
                                                TypedComparisons.compareDurationsExpr(
                                                        TypedComparisons.secondsToDuration(left), operator, right),
                                                Cel.all(
                                                        TypedComparisons.isNumberExpr(right),
                                                        TypedComparisons.compareNumbersExpr(left, operator, right)))))),
                key.testIfKindExpr(
                        Kind.STRING,
                        left -> Cel.any(
                                value.testIfKindExpr(
                                        Kind.NUMBER,
                                        right -> Cel.booleanConditional(
                                                TypedComparisons.isDurationExpr(left),
                                                TypedComparisons.compareDurationsExpr(
                                                        left, operator, TypedComparisons.secondsToDuration(right)),
                                                Cel.all(
                                                        TypedComparisons.isNumberExpr(left),
                                                        TypedComparisons.compareNumbersExpr(left, operator, right)))),
                                value.testIfKindExpr(
                                        Kind.STRING, right -> compareStringsExpr(left, operator, right)))));
    }

    private static String compareStringsExpr(CelValue key, String operator, CelValue value) {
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
