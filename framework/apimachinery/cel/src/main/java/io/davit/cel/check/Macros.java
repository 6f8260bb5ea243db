package io.davit.cel.check;

import com.google.common.collect.ImmutableList;
import dev.cel.common.CelIssue;
import dev.cel.common.ast.CelExpr;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelMacroExprFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The {@code has} macro and the extension macros that Kubernetes enables: two-variable comprehensions, optionals and
 * {@code sortBy}.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/">CEL in Kubernetes</a>
 */
final class Macros {

    private static final String CONDITIONAL_OPERATOR = "_?_:_";
    private static final String UNUSED_VARIABLE = "#unused";
    private static final String SORT_INPUT_VARIABLE = "@__sortBy_input__";

    static final List<CelMacro> BASE_MACROS = List.of(
            CelMacro.newGlobalMacro("has", 1, Macros::expandHas),
            CelMacro.newReceiverMacro(
                    "all", 3, (factory, target, args) -> expandQuantifier(factory, target, args, true)),
            CelMacro.newReceiverMacro(
                    "exists", 3, (factory, target, args) -> expandQuantifier(factory, target, args, false)),
            CelMacro.newReceiverMacro("existsOne", 3, Macros::expandExistsOne),
            CelMacro.newReceiverMacro("exists_one", 3, Macros::expandExistsOne),
            CelMacro.newReceiverMacro("transformList", 3, Macros::expandTransformList),
            CelMacro.newReceiverMacro("transformList", 4, Macros::expandTransformList),
            CelMacro.newReceiverMacro("transformMap", 3, Macros::expandTransformMap),
            CelMacro.newReceiverMacro("transformMap", 4, Macros::expandTransformMap),
            CelMacro.newReceiverMacro("transformMapEntry", 3, Macros::expandTransformMapEntry),
            CelMacro.newReceiverMacro("transformMapEntry", 4, Macros::expandTransformMapEntry),
            CelMacro.newReceiverMacro(
                    "optMap", 2, (factory, target, args) -> expandOptMap(factory, target, args, "optMap")),
            CelMacro.newReceiverMacro(
                    "optFlatMap", 2, (factory, target, args) -> expandOptMap(factory, target, args, "optFlatMap")),
            CelMacro.newReceiverMacro("sortBy", 2, Macros::expandSortBy));

    /** {@code cel.bind(name, value, expression)}, which only device selectors have. */
    static final CelMacro BIND_MACRO = CelMacro.newReceiverMacro("bind", 3, Macros::expandBind);

    private Macros() {}

    private static Optional<CelExpr> expandBind(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args) {
        if (target.getKind() != CelExpr.ExprKind.Kind.IDENT
                || !target.ident().name().equals("cel")) {
            return Optional.empty();
        }
        CelExpr variable = args.get(0);
        if (variable.getKind() != CelExpr.ExprKind.Kind.IDENT) {
            return Optional.of(reportError(factory, variable, "cel.bind() variable names must be simple identifiers"));
        }
        String name = variable.ident().name();
        return Optional.of(factory.fold(
                UNUSED_VARIABLE,
                factory.newList(),
                name,
                args.get(1),
                factory.newBoolLiteral(false),
                factory.newIdentifier(name),
                args.get(2)));
    }

    private static Optional<CelExpr> expandHas(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args) {
        CelExpr arg = args.getFirst();
        return Optional.of(
                arg.getKind() == CelExpr.ExprKind.Kind.SELECT
                        ? factory.newSelect(arg.select().operand(), arg.select().field(), true)
                        : reportError(factory, arg, "invalid argument to has() macro"));
    }

    private static Optional<CelExpr> expandQuantifier(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args, boolean all) {
        return expandWithTwoVariables(factory, args, () -> {
            CelExpr collected = newAccumulatorIdentifier(factory);
            CelExpr loopCondition = factory.newGlobalCall(
                    "@not_strictly_false", all ? collected : factory.newGlobalCall("!_", collected));
            CelExpr step = factory.newGlobalCall(all ? "_&&_" : "_||_", newAccumulatorIdentifier(factory), args.get(2));
            return newComprehension(
                    factory,
                    target,
                    args,
                    factory.newBoolLiteral(all),
                    loopCondition,
                    step,
                    newAccumulatorIdentifier(factory));
        });
    }

    private static Optional<CelExpr> expandExistsOne(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args) {
        return expandWithTwoVariables(factory, args, () -> {
            CelExpr oneMore = factory.newGlobalCall("_+_", newAccumulatorIdentifier(factory), factory.newIntLiteral(1));
            CelExpr step = factory.newGlobalCall(
                    CONDITIONAL_OPERATOR, args.get(2), oneMore, newAccumulatorIdentifier(factory));
            CelExpr result = factory.newGlobalCall("_==_", newAccumulatorIdentifier(factory), factory.newIntLiteral(1));
            return newComprehension(
                    factory, target, args, factory.newIntLiteral(0), factory.newBoolLiteral(true), step, result);
        });
    }

    private static Optional<CelExpr> expandTransformList(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args) {
        return expandTransform(
                factory,
                target,
                args,
                factory::newList,
                transform ->
                        factory.newGlobalCall("_+_", newAccumulatorIdentifier(factory), factory.newList(transform)));
    }

    private static Optional<CelExpr> expandTransformMap(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args) {
        return expandTransform(
                factory,
                target,
                args,
                factory::newMap,
                transform -> factory.newGlobalCall(
                        "cel.@mapInsert",
                        newAccumulatorIdentifier(factory),
                        factory.newIdentifier(args.get(0).ident().name()),
                        transform));
    }

    private static Optional<CelExpr> expandTransformMapEntry(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args) {
        return expandTransform(
                factory,
                target,
                args,
                factory::newMap,
                transform -> factory.newGlobalCall("cel.@mapInsert", newAccumulatorIdentifier(factory), transform));
    }

    /** The last argument is the transform. An optional argument before it, after the variables, is the filter. */
    private static Optional<CelExpr> expandTransform(
            CelMacroExprFactory factory,
            CelExpr target,
            ImmutableList<CelExpr> args,
            Expansion empty,
            Function<CelExpr, CelExpr> add) {
        return expandWithTwoVariables(factory, args, () -> {
            CelExpr step = add.apply(args.getLast());
            if (args.size() == 4) {
                step = factory.newGlobalCall(
                        CONDITIONAL_OPERATOR, args.get(2), step, newAccumulatorIdentifier(factory));
            }
            return newComprehension(
                    factory,
                    target,
                    args,
                    empty.expand(),
                    factory.newBoolLiteral(true),
                    step,
                    newAccumulatorIdentifier(factory));
        });
    }

    /**
     * Expands {@code optional.optMap(v, expression)}, binding the value to a name with a comprehension over an empty
     * range.
     */
    private static Optional<CelExpr> expandOptMap(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args, String name) {
        CelExpr variable = args.get(0);
        if (variable.getKind() != CelExpr.ExprKind.Kind.IDENT) {
            return Optional.of(reportError(factory, variable, name + "() variable name must be a simple identifier"));
        }
        CelExpr bound = factory.fold(
                UNUSED_VARIABLE,
                factory.newList(),
                variable.ident().name(),
                factory.newReceiverCall("value", factory.copy(target)),
                factory.newBoolLiteral(false),
                factory.newIdentifier(variable.ident().name()),
                args.get(1));
        return Optional.of(factory.newGlobalCall(
                CONDITIONAL_OPERATOR,
                factory.newReceiverCall("hasValue", target),
                name.equals("optMap") ? factory.newReceiverCall("of", factory.newIdentifier("optional"), bound) : bound,
                factory.newReceiverCall("none", factory.newIdentifier("optional"))));
    }

    private static Optional<CelExpr> expandSortBy(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> args) {
        switch (target.getKind()) {
            case LIST, SELECT, IDENT, COMPREHENSION, CALL -> {
                // The result may be a list.
            }
            default -> {
                return Optional.of(reportError(
                        factory,
                        target,
                        "sortBy can only be applied to a list, identifier, comprehension, call or select expression"));
            }
        }
        CelExpr variable = args.get(0);
        if (!isIdentifier(variable)) {
            return Optional.of(reportError(factory, variable, "argument is not an identifier"));
        }
        CelExpr keys = factory.fold(
                variable.ident().name(),
                factory.newIdentifier(SORT_INPUT_VARIABLE),
                factory.getAccumulatorVarName(),
                factory.newList(),
                factory.newBoolLiteral(true),
                factory.newGlobalCall("_+_", newAccumulatorIdentifier(factory), factory.newList(args.get(1))),
                newAccumulatorIdentifier(factory));
        return Optional.of(factory.fold(
                UNUSED_VARIABLE,
                factory.newList(),
                SORT_INPUT_VARIABLE,
                target,
                factory.newBoolLiteral(false),
                factory.newIdentifier(SORT_INPUT_VARIABLE),
                factory.newReceiverCall("@sortByAssociatedKeys", factory.newIdentifier(SORT_INPUT_VARIABLE), keys)));
    }

    private static CelExpr newAccumulatorIdentifier(CelMacroExprFactory factory) {
        return factory.newIdentifier(factory.getAccumulatorVarName());
    }

    private static CelExpr newComprehension(
            CelMacroExprFactory factory,
            CelExpr target,
            List<CelExpr> args,
            CelExpr initial,
            CelExpr condition,
            CelExpr step,
            CelExpr result) {
        return factory.fold(
                args.get(0).ident().name(),
                args.get(1).ident().name(),
                target,
                factory.getAccumulatorVarName(),
                initial,
                condition,
                step,
                result);
    }

    private interface Expansion {
        CelExpr expand();
    }

    private static Optional<CelExpr> expandWithTwoVariables(
            CelMacroExprFactory factory, List<CelExpr> args, Expansion expansion) {
        for (CelExpr variable : args.subList(0, 2)) {
            if (!isIdentifier(variable)) {
                return Optional.of(reportError(factory, variable, "argument must be a simple name"));
            }
        }
        String first = args.get(0).ident().name();
        String second = args.get(1).ident().name();
        if (first.equals(second)) {
            return Optional.of(reportError(factory, args.get(1), "duplicate variable name: " + first));
        }
        for (CelExpr variable : args.subList(0, 2)) {
            String name = variable.ident().name();
            if (name.equals(factory.getAccumulatorVarName()) || name.equals("__result__")) {
                return Optional.of(
                        reportError(factory, variable, "iteration variable overwrites accumulator variable"));
            }
        }
        return Optional.of(expansion.expand());
    }

    private static boolean isIdentifier(CelExpr expr) {
        return expr.getKind() == CelExpr.ExprKind.Kind.IDENT
                && !expr.ident().name().startsWith(".");
    }

    private static CelExpr reportError(CelMacroExprFactory factory, CelExpr expr, String message) {
        return factory.reportError(CelIssue.formatError(factory.getSourceLocation(expr), message));
    }
}
