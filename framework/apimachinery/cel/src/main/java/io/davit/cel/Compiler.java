package io.davit.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import io.davit.cel.check.Checked;
import io.davit.cel.check.Checker;
import io.davit.cel.estimate.CostEstimator;
import io.davit.cel.estimate.Range;
import io.davit.cel.evaluate.Plan;
import io.davit.cel.value.Failure;
import io.davit.cel.value.Patches;
import java.util.List;

/**
 * Compiles CEL expressions. It is stateless: shared environments are created lazily, and callers cache the compiled
 * programs.
 */
public final class Compiler {

    private Compiler() {}

    /** Compiles an expression with any result type. */
    public static Compilation compile(String expression, Declarations declarations) {
        return compile(expression, declarations, List.of());
    }

    /** Compiles an expression whose result must have one of the given types, or any type if none are given. */
    public static Compilation compile(String expression, Declarations declarations, List<Type> results) {
        return switch (typeCheck(expression, declarations)) {
            case Checked.Faulty(String message) -> new Compilation.Rejected(Compilation.Stage.CHECK, message);
            case Checked.Well(CelAbstractSyntaxTree ast) -> compile(ast, declarations, results);
        };
    }

    /**
     * Only type-checks an expression, which is cheaper than compiling because it skips planning and cost estimation.
     */
    public static Inference infer(String expression, Declarations declarations) {
        return switch (typeCheck(expression, declarations)) {
            case Checked.Faulty(String message) -> new Inference.Faulty(message);
            case Checked.Well(CelAbstractSyntaxTree ast) -> new Inference.Typed(Type.of(ast.getResultType()));
        };
    }

    private static Checked typeCheck(String expression, Declarations declarations) {
        return Checker.check(
                expression,
                declarations.variables(),
                declarations.library(),
                declarations.supportsPatches(),
                declarations.bindMacroEnabled());
    }

    private static CostEstimate estimateCost(CelAbstractSyntaxTree ast, Declarations declarations) {
        Range cost = CostEstimator.estimate(ast, declarations.variables());
        return new CostEstimate(cost.min(), cost.max());
    }

    private static Compilation compile(CelAbstractSyntaxTree ast, Declarations declarations, List<Type> results) {
        Type result = Type.of(ast.getResultType());
        if (!results.isEmpty()
                && results.stream().noneMatch(type -> type.declaredName().equals(result.declaredName()))) {
            return new Compilation.Mistyped(result.declaredName());
        }
        Object plan = Plan.of(ast, declarations.library()::function, Patches::maker);
        return plan instanceof Plan ready
                ? new Compilation.Compiled(
                        new Program(ready, declarations.variables()), result, estimateCost(ast, declarations))
                : new Compilation.Rejected(Compilation.Stage.PLAN, ((Failure) plan).message());
    }
}
