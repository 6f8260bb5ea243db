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
final class Operators {

    private Operators() {}

    static String apply(Term key, String operator, Term value) {
        String name = operator.toLowerCase(Locale.ROOT);
        BiFunction<Term, Term, String> test = switch (name) {
            case "equal", "equals" -> Operators::equal;
            case "notequal", "notequals" -> Operators::notEqual;
            case "greaterthan" -> (left, right) -> compare(left, ">", right);
            case "greaterthanorequals" -> (left, right) -> compare(left, ">=", right);
            case "lessthan" -> (left, right) -> compare(left, "<", right);
            case "lessthanorequals" -> (left, right) -> compare(left, "<=", right);
            case "anyin" -> SetOperator.ANY_IN::test;
            case "allin" -> SetOperator.ALL_IN::test;
            case "anynotin" -> SetOperator.ANY_NOT_IN::test;
            case "allnotin" -> SetOperator.ALL_NOT_IN::test;
            case "in" -> SetOperator.ALL_IN::testDeprecated;
            case "notin" -> SetOperator.ANY_NOT_IN::testDeprecated;
            default -> throw new NotConvertibleException("the operator '" + operator + "' is not supported");
        };
        String ifValueIsNull = String.valueOf(name.startsWith("notequal"));
        return key.test(left -> value.test(right -> test.apply(left, right), ifValueIsNull), Cel.FALSE);
    }

    private static String equal(Term key, Term value) {
        if (value.kind() == Kind.NAME
                || value.kind() == Kind.BOOL
                || value.kind().isContainer()) {
            return JmesPath.equal(key, value);
        }
        return Cel.any(
                key.kind().isString() || value.kind().isString() ? Cel.FALSE : JmesPath.equal(key, value),
                key.ifKind(
                        Kind.STRING,
                        left -> Cel.any(
                                value.ifKind(Kind.STRING, right -> equalStrings(left, right)),
                                value.ifKind(
                                        Kind.NUMBER,
                                        right -> Cel.all(
                                                Amounts.isDuration(left),
                                                Amounts.compareDurations(
                                                        left, "==", Amounts.secondsToDuration(right)))))),
                key.ifKind(
                        Kind.NUMBER,
                        left -> value.ifKind(
                                Kind.STRING,
                                right -> Cel.all(Amounts.isNumber(right), Amounts.compareNumbers(left, "==", right)))));
    }

    private static String equalStrings(Term key, Term value) {
        if (key.kind() == Kind.NAME || !Amounts.canMatch(value)) {
            return Wildcards.matches(key, value);
        }
        return Cel.choose(
                areDurations(key, value),
                Amounts.compareDurations(key, "==", value),
                Cel.choose(
                        Amounts.isQuantity(key),
                        Cel.all(Amounts.isQuantity(value), Amounts.compareQuantities(key, "==", value)),
                        Wildcards.matches(key, value)));
    }

    /** A quantity is neither equal nor unequal to a non-empty string that is not one. */
    private static String notEqual(Term key, Term value) {
        String incomparable = key.kind() == Kind.NAME
                ? Cel.FALSE
                : key.ifKind(
                        Kind.STRING,
                        left -> value.ifKind(
                                Kind.STRING,
                                right -> Cel.all(
                                        Amounts.isQuantity(left),
                                        Cel.not(Amounts.isQuantity(right)),
                                        right.truthy(),
                                        Cel.not(areDurations(left, right)))));
        return Cel.not(Cel.any(equal(key, value), incomparable));
    }

    private static String areDurations(Term key, Term value) {
        return Cel.all(Amounts.isQuantity(key), Amounts.isQuantity(value)).equals(Cel.TRUE)
                ? Cel.FALSE
                : Cel.all(Amounts.isDuration(key), Amounts.isDuration(value));
    }

    private static String compare(Term key, String operator, Term value) {
        return Cel.any(
                key.ifKind(
                        Kind.NUMBER,
                        left -> Cel.any(
                                value.ifKind(Kind.NUMBER, right -> Amounts.compareNumbers(left, operator, right)),
                                value.ifKind(
                                        Kind.STRING,
                                        right -> Cel.choose(
                                                Amounts.isDuration(right),
                                                Amounts.compareDurations(
                                                        Amounts.secondsToDuration(left), operator, right),
                                                Cel.all(
                                                        Amounts.isNumber(right),
                                                        Amounts.compareNumbers(left, operator, right)))))),
                key.ifKind(
                        Kind.STRING,
                        left -> Cel.any(
                                value.ifKind(
                                        Kind.NUMBER,
                                        right -> Cel.choose(
                                                Amounts.isDuration(left),
                                                Amounts.compareDurations(
                                                        left, operator, Amounts.secondsToDuration(right)),
                                                Cel.all(
                                                        Amounts.isNumber(left),
                                                        Amounts.compareNumbers(left, operator, right)))),
                                value.ifKind(Kind.STRING, right -> compareStrings(left, operator, right)))));
    }

    private static String compareStrings(Term key, String operator, Term value) {
        return Cel.any(
                Cel.all(areDurations(key, value), Amounts.compareDurations(key, operator, value)),
                Cel.all(
                        Amounts.isQuantity(key),
                        Amounts.isQuantity(value),
                        Amounts.compareQuantities(key, operator, value)),
                Cel.all(
                        Amounts.isNumber(key),
                        Amounts.isDuration(value),
                        Cel.not(Amounts.isQuantity(value)),
                        Amounts.compareDurations(Amounts.secondsToDuration(key), operator, value)),
                Cel.all(
                        Amounts.isVersion(key),
                        Amounts.isVersion(value),
                        Amounts.compareVersions(key, operator, value)));
    }
}
