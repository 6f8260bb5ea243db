package io.davit.cel.evaluate;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import io.davit.cel.library.Function;
import io.davit.cel.library.RunCost;
import io.davit.cel.value.Constants;
import io.davit.cel.value.Failure;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.TypeName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns a checked expression into executable steps. Constants are folded here, and then have no runtime cost. */
final class Planner {

    /** Conversions that are folded if their argument is a constant. */
    private static final Set<String> CONVERSION_FUNCTIONS =
            Set.of("bool", "bytes", "double", "duration", "dyn", "int", "string", "timestamp", "type", "uint");

    /** Thrown for an invalid constant, which is reported as a compile error. */
    static final class PlanningException extends RuntimeException {
        PlanningException(String message) {
            super(message, null, false, false);
        }
    }

    private final CelAbstractSyntaxTree ast;
    private final java.util.function.Function<String, @Nullable Function> functionResolver;
    private final java.util.function.Function<String, java.util.function.Function<Map<String, Object>, Object>>
            objectFactories;
    private final Map<String, Integer> variableIndexes = new LinkedHashMap<>();
    private final Map<String, Attribute.Root> locals = new HashMap<>();
    private int localCount;

    Planner(
            CelAbstractSyntaxTree ast,
            java.util.function.Function<String, @Nullable Function> functionResolver,
            java.util.function.Function<String, java.util.function.Function<Map<String, Object>, Object>>
                    objectFactories) {
        this.ast = ast;
        this.functionResolver = functionResolver;
        this.objectFactories = objectFactories;
    }

    Plan plan() {
        Step root = planExpression(ast.getExpr());
        return new Plan(root, List.copyOf(variableIndexes.keySet()), localCount);
    }

    private Step planExpression(CelExpr expr) {
        return switch (expr.getKind()) {
            case CONSTANT -> new Constant(Constants.value(expr.constant()));
            case IDENT -> planIdent(expr, expr.ident().name());
            case SELECT -> planSelect(expr);
            case CALL -> planCall(expr);
            case LIST -> planList(expr.list());
            case MAP -> planMap(expr.map());
            case STRUCT -> planObject(expr.struct());
            case COMPREHENSION -> planComprehension(expr.comprehension());
            default -> throw new PlanningException("unexpected expression");
        };
    }

    private Step planIdent(CelExpr expr, String name) {
        Attribute.Root local = locals.get(name);
        if (local != null) {
            return new Attribute(local);
        }
        String variable = ast.getReference(expr.id())
                .map(CelReference::name)
                .filter(n -> !n.isEmpty())
                .orElse(name);
        if (variable.startsWith(".")) {
            variable = variable.substring(1);
        }
        CelType type = ast.getTypeOrThrow(expr.id());
        if (type.kind() == CelKind.TYPE) {
            return new Constant(new TypeName(variable));
        }
        Integer index = variableIndexes.get(variable);
        if (index == null) {
            index = variableIndexes.size();
            variableIndexes.put(variable, index);
        }
        return new Attribute(new Attribute.Variable(variable, index));
    }

    private Step planSelect(CelExpr expr) {
        if (ast.getReference(expr.id()).isPresent()) {
            return planIdent(expr, "");
        }
        CelExpr.CelSelect select = expr.select();
        Attribute operand = Attribute.of(planExpression(select.operand()));
        Qualifier qualifier = new Qualifier.ConstantKey(select.field(), false);
        return select.testOnly() ? operand.withPresenceTest(qualifier) : operand.withQualifier(qualifier);
    }

    private Step planCall(CelExpr expr) {
        CelExpr.CelCall call = expr.call();
        List<CelExpr> all = new java.util.ArrayList<>();
        call.target().ifPresent(all::add);
        all.addAll(call.args());
        Step[] arguments = new Step[all.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = planExpression(all.get(i));
        }
        return switch (call.function()) {
            case "_&&_" -> new LogicalOperator(arguments[0], arguments[1], false);
            case "_||_" -> new LogicalOperator(arguments[0], arguments[1], true);
            case "_?_:_" -> new Attribute(new Attribute.Conditional(arguments[0], arguments[1], arguments[2]));
            case "_[_]" -> Attribute.of(arguments[0]).withQualifier(planIndex(arguments[1], false));
            case "_[?_]", "_?._" -> Attribute.of(arguments[0]).withQualifier(planIndex(arguments[1], true));
            case "@not_strictly_false", "__not_strictly_false__" -> new NotStrictlyFalse(arguments[0]);
            case "or" -> new OptionalOr(arguments[0], arguments[1], false);
            case "orValue" -> new OptionalOr(arguments[0], arguments[1], true);
            default -> planFunction(expr, call.function(), arguments);
        };
    }

    private static Qualifier planIndex(Step index, boolean optional) {
        if (index instanceof Constant constant) {
            return new Qualifier.ConstantKey(constant.value(), optional);
        }
        return new Qualifier.ComputedKey(index, optional);
    }

    private Step planFunction(CelExpr expr, String name, Step[] arguments) {
        Function function = functionResolver.apply(name);
        if (function == null) {
            throw new PlanningException("no such overload: " + name);
        }
        List<String> overloads = ast.getReference(expr.id())
                .map(CelReference::overloadIds)
                .map(List::copyOf)
                .orElse(List.of());
        String overload = overloads.size() == 1 ? overloads.getFirst() : "";
        if (overload.equals("in_list")
                && arguments[1] instanceof Constant constant
                && constant.value() instanceof ListValue list) {
            Step membership = ConstantSetMembership.tryOptimize(arguments[0], list);
            if (membership != null) {
                return membership;
            }
        }
        Function.Body body = function.body(overloads);
        if (CONVERSION_FUNCTIONS.contains(name) && arguments.length == 1 && arguments[0] instanceof Constant constant) {
            Object value = body.call(new Object[] {constant.value()});
            if (value instanceof Failure failure) {
                throw new PlanningException(failure.message());
            }
            return new Constant(value);
        }
        Function.Body prepared = RegexPrecompiler.precompile(name, arguments, body);
        // cel-go stops at the first failed argument in calls with more than two arguments, a precompiled pattern or
        // dynamic dispatch.
        boolean failFast = arguments.length > 2 || prepared != body || overload.isEmpty() && function.dispatches();
        return new Call(arguments, prepared, RunCost.of(name, overload), failFast);
    }

    private Step planList(CelExpr.CelList list) {
        Step[] elements = new Step[list.elements().size()];
        boolean[] optional = new boolean[elements.length];
        boolean isConstant = true;
        for (int i = 0; i < elements.length; i++) {
            elements[i] = planExpression(list.elements().get(i));
            optional[i] = list.optionalIndices().contains(i);
            isConstant &= elements[i] instanceof Constant;
        }
        return foldConstant(new AggregateLiteral.ListLiteral(elements, optional), isConstant);
    }

    private Step planMap(CelExpr.CelMap map) {
        int size = map.entries().size();
        Step[] keys = new Step[size];
        Step[] values = new Step[size];
        boolean[] optional = new boolean[size];
        boolean isConstant = true;
        for (int i = 0; i < size; i++) {
            CelExpr.CelMap.Entry entry = map.entries().get(i);
            keys[i] = planExpression(entry.key());
            values[i] = planExpression(entry.value());
            optional[i] = entry.optionalEntry();
            isConstant &= keys[i] instanceof Constant && values[i] instanceof Constant;
        }
        return foldConstant(new AggregateLiteral.MapLiteral(keys, values, optional), isConstant);
    }

    private static Step foldConstant(Step step, boolean isConstant) {
        return isConstant ? new Constant(step.eval(new Evaluation(unused -> null, 0, 0, Long.MAX_VALUE))) : step;
    }

    private Step planObject(CelExpr.CelStruct struct) {
        int size = struct.entries().size();
        String[] names = new String[size];
        Step[] values = new Step[size];
        boolean[] optional = new boolean[size];
        for (int i = 0; i < size; i++) {
            CelExpr.CelStruct.Entry entry = struct.entries().get(i);
            names[i] = entry.fieldKey();
            values[i] = planExpression(entry.value());
            optional[i] = entry.optionalEntry();
        }
        return new AggregateLiteral.ObjectLiteral(objectFactories.apply(struct.messageName()), names, values, optional);
    }

    private Step planComprehension(CelExpr.CelComprehension fold) {
        Step range = planExpression(fold.iterRange());
        Step initial = planExpression(fold.accuInit());
        int accumulator = localCount++;
        int variable = localCount++;
        int second = fold.iterVar2().isEmpty() ? -1 : localCount++;
        Attribute.Root outerAccumulator = locals.put(fold.accuVar(), new Attribute.Accumulator(accumulator, initial));
        Attribute.Root outerVariable = locals.put(fold.iterVar(), new Attribute.IterationVariable(variable));
        Attribute.Root outerSecond =
                second < 0 ? null : locals.put(fold.iterVar2(), new Attribute.IterationVariable(second));
        Step condition = planExpression(fold.loopCondition());
        Step step = planExpression(fold.loopStep());
        if (second >= 0) {
            restoreLocal(fold.iterVar2(), outerSecond);
        }
        restoreLocal(fold.iterVar(), outerVariable);
        Step result = planExpression(fold.result());
        restoreLocal(fold.accuVar(), outerAccumulator);
        return new Comprehension(range, accumulator, variable, second, condition, step, result);
    }

    private void restoreLocal(String name, Attribute.@Nullable Root base) {
        if (base == null) {
            locals.remove(name);
        } else {
            locals.put(name, base);
        }
    }
}
