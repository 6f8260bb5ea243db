package io.davit.cel.estimate;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import io.davit.cel.check.DeclaredType;
import io.davit.cel.value.Texts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the cost of an expression statically, as cel-go does. Each step has a fixed cost, string and list
 * operations scale with the declared size bounds, and a comprehension costs its body times the size of its range.
 */
public final class CostEstimator {

    private static final double TRAVERSAL_COST_FACTOR = 0.1;
    private static final double REGEX_COST_FACTOR = 0.25;
    private static final Range LIST_COST = Range.of(10);
    private static final Range MAP_COST = Range.of(30);
    private static final Range OBJECT_COST = Range.of(40);

    /** The key and value sizes of a list or map that the expression creates. */
    private record EntrySizes(boolean isList, Range key, Range value) {

        static @Nullable EntrySizes union(@Nullable EntrySizes a, @Nullable EntrySizes b) {
            return a == null || b == null ? null : new EntrySizes(a.isList, a.key.union(b.key), a.value.union(b.value));
        }
    }

    /** A comprehension variable. */
    private record LocalVariable(
            @Nullable List<String> path,
            @Nullable Range size,
            @Nullable EntrySizes entrySizes) {}

    private final CelAbstractSyntaxTree ast;
    private final Map<String, ? extends DeclaredType> variables;
    /**
     * Kubernetes sizes paths that start with no variable, such as type names, as if they started with the first one.
     */
    private final @Nullable DeclaredType fallbackType;

    private final CallEstimates callEstimates = new CallEstimates(this::sizeAt);
    private final Map<Long, List<String>> pathsByExprId = new HashMap<>();
    private final Map<Long, Range> sizesByExprId = new HashMap<>();
    private final Map<Long, EntrySizes> entrySizes = new HashMap<>();
    private final Map<String, Deque<LocalVariable>> localsByName = new HashMap<>();

    private CostEstimator(CelAbstractSyntaxTree ast, Map<String, ? extends DeclaredType> variables) {
        this.ast = ast;
        this.variables = variables;
        this.fallbackType =
                variables.isEmpty() ? null : variables.values().iterator().next();
    }

    /** Returns the estimated cost as signed numbers. */
    public static Range estimate(CelAbstractSyntaxTree ast, Map<String, ? extends DeclaredType> variables) {
        Range cost = new CostEstimator(ast, variables).estimateExpression(ast.getExpr());
        return new Range(Range.toSigned(cost.min()), Range.toSigned(cost.max()));
    }

    private Range estimateExpression(CelExpr expr) {
        return switch (expr.getKind()) {
            case IDENT -> identCost(expr);
            case SELECT -> selectCost(expr);
            case CALL -> callCost(expr);
            case LIST -> listCost(expr);
            case MAP -> mapCost(expr);
            case STRUCT -> {
                Range sum = OBJECT_COST;
                for (CelExpr.CelStruct.Entry entry : expr.struct().entries()) {
                    sum = sum.plus(estimateExpression(entry.value()));
                }
                yield sum;
            }
            case COMPREHENSION -> isBindMacro(expr.comprehension()) ? bindMacroCost(expr) : comprehensionCost(expr);
            default -> Range.ZERO;
        };
    }

    private Range identCost(CelExpr expr) {
        String name = expr.ident().name();
        LocalVariable local = findLocal(name);
        if (local != null) {
            setPath(expr, local.path());
        } else {
            setPath(expr, List.of(name));
        }
        return Range.ONE;
    }

    private Range selectCost(CelExpr expr) {
        CelExpr.CelSelect select = expr.select();
        if (select.testOnly()) {
            return estimateExpression(select.operand());
        }
        Range sum = estimateExpression(select.operand());
        CelKind kind = typeOf(select.operand()).kind();
        if (kind == CelKind.MAP || kind == CelKind.STRUCT || kind == CelKind.TYPE_PARAM) {
            sum = sum.plus(Range.ONE);
        }
        setPath(expr, childPath(pathOf(select.operand()), select.field()));
        return sum;
    }

    private Range listCost(CelExpr expr) {
        Range sum = LIST_COST;
        List<CelExpr> elements = expr.list().elements();
        Range item = new Range(elements.isEmpty() ? 0 : Range.MAX_UNSIGNED, 0);
        for (CelExpr element : elements) {
            sum = sum.plus(estimateExpression(element));
            item = item.union(sizeOrUnknown(element));
        }
        entrySizes.put(expr.id(), new EntrySizes(true, Range.ONE, item));
        return sum;
    }

    private Range mapCost(CelExpr expr) {
        Range sum = MAP_COST;
        List<CelExpr.CelMap.Entry> entries = expr.map().entries();
        Range key = new Range(entries.isEmpty() ? 0 : Range.MAX_UNSIGNED, 0);
        Range value = key;
        for (CelExpr.CelMap.Entry entry : entries) {
            sum = sum.plus(estimateExpression(entry.key())).plus(estimateExpression(entry.value()));
            key = key.union(sizeOrUnknown(entry.key()));
            value = value.union(sizeOrUnknown(entry.value()));
        }
        entrySizes.put(expr.id(), new EntrySizes(false, key, value));
        return sum;
    }

    // -------- macros

    private static boolean isBindMacro(CelExpr.CelComprehension fold) {
        return fold.iterRange().getKind() == CelExpr.ExprKind.Kind.LIST
                && fold.iterRange().list().elements().isEmpty()
                && fold.loopCondition().getKind() == CelExpr.ExprKind.Kind.CONSTANT
                && fold.loopCondition().constant().getKind() == CelConstant.Kind.BOOLEAN_VALUE
                && !fold.loopCondition().constant().booleanValue()
                && !fold.accuVar().equals("__result__");
    }

    /** Estimates a macro that only binds a value to a name. */
    private Range bindMacroCost(CelExpr expr) {
        CelExpr.CelComprehension fold = expr.comprehension();
        Range sum = estimateExpression(fold.iterRange()).plus(estimateExpression(fold.accuInit()));
        pushLocal(
                fold.accuVar(),
                new LocalVariable(pathOf(fold.accuInit()), sizeOf(fold.accuInit()), entrySizesOf(fold.accuInit())));
        sum = sum.plus(estimateExpression(fold.result()));
        popLocal(fold.accuVar());
        setSize(expr, sizeOf(fold.result()));
        setEntrySizes(expr, entrySizesOf(fold.result()));
        return sum;
    }

    private Range comprehensionCost(CelExpr expr) {
        CelExpr.CelComprehension fold = expr.comprehension();
        CelExpr range = fold.iterRange();
        Range sum = estimateExpression(range).plus(estimateExpression(fold.accuInit()));
        pushLocal(
                fold.accuVar(),
                new LocalVariable(pathOf(fold.accuInit()), sizeOf(fold.accuInit()), entrySizesOf(fold.accuInit())));
        EntrySizes entries = entrySizesOf(range);
        boolean list = entries == null ? typeOf(range).kind() == CelKind.LIST : entries.isList();
        boolean hasTwoVariables = !fold.iterVar2().isEmpty();
        Range keys = entries == null ? null : entries.key();
        Range values = entries == null ? null : entries.value();
        if (hasTwoVariables) {
            pushLocal(
                    fold.iterVar(),
                    new LocalVariable(childPath(pathOf(range), list ? "@indices" : "@keys"), keys, null));
            pushLocal(
                    fold.iterVar2(),
                    new LocalVariable(childPath(pathOf(range), list ? "@items" : "@values"), values, null));
        } else {
            pushLocal(
                    fold.iterVar(),
                    new LocalVariable(childPath(pathOf(range), list ? "@items" : "@keys"), list ? values : keys, null));
        }
        Range iterationCost = estimateExpression(fold.loopCondition());
        iterationCost = estimateExpression(fold.loopStep()).plus(iterationCost);
        popLocal(fold.iterVar());
        if (hasTwoVariables) {
            popLocal(fold.iterVar2());
        }
        sum = sum.plus(estimateExpression(fold.result()));
        popLocal(fold.accuVar());
        Range count = sizeOrUnknown(range);
        sum = sum.plus(count.times(iterationCost));
        switch (fold.accuInit().getKind()) {
            case CONSTANT -> setSize(expr, sizeOf(fold.accuInit()));
            case LIST, MAP -> {
                setSize(expr, count);
                setEntrySizes(expr, entrySizesOf(fold.loopStep()));
            }
            default -> {
                // the size is unknown
            }
        }
        return sum;
    }

    // -------- calls

    private Range callCost(CelExpr expr) {
        CelExpr.CelCall call = expr.call();
        if (call.function().equals("dyn")) {
            CelExpr value = call.args().getFirst();
            Range cost = estimateExpression(value);
            setSize(expr, sizeOf(value));
            setEntrySizes(expr, entrySizesOf(value));
            return cost.plus(Range.ONE);
        }
        List<Node> args = new ArrayList<>();
        List<Range> costs = new ArrayList<>();
        for (CelExpr arg : call.args()) {
            costs.add(estimateExpression(arg));
            args.add(toNode(arg));
        }
        List<String> overloads = ast.getReference(expr.id())
                .map(CelReference::overloadIds)
                .map(List::copyOf)
                .orElse(List.of());
        if (overloads.isEmpty()) {
            return Range.ZERO;
        }
        Range sum = Range.ZERO;
        Node target = null;
        if (call.target().isPresent()) {
            sum = estimateExpression(call.target().get());
            target = toNode(call.target().get());
        }
        Range worst = new Range(Range.MAX_UNSIGNED, 0);
        Range result = null;
        for (String overload : overloads) {
            CallEstimate estimate = estimateOverload(expr, call.function(), overload, target, args, costs);
            worst = worst.union(estimate.cost());
            if (estimate.size() != null) {
                result = result == null ? estimate.size() : result.union(estimate.size());
            }
            if ((overload.equals("index_list") || overload.equals("index_map")) && !args.isEmpty()) {
                CelExpr indexed = call.args().getFirst();
                EntrySizes entries = entrySizesOf(indexed);
                result = entries == null ? null : entries.value();
                setPath(expr, childPath(pathOf(indexed), overload.equals("index_list") ? "@items" : "@values"));
            }
            if (result == null) {
                result = sizeOf(expr);
            }
        }
        setSize(expr, result);
        return sum.plus(worst);
    }

    private CallEstimate estimateOverload(
            CelExpr expr, String function, String overload, @Nullable Node target, List<Node> args, List<Range> costs) {
        Range arguments = Range.ZERO;
        for (Range cost : costs) {
            arguments = arguments.plus(cost);
        }
        CallEstimate library = callEstimates.estimateCall(function, overload, target, args);
        if (library != null) {
            return new CallEstimate(library.cost().plus(arguments), library.size());
        }
        switch (overload) {
            case "logical_or", "logical_and" -> {
                // the second operand may be short-circuited
                return CallEstimate.of(new Range(
                        costs.get(0).min(), costs.get(0).plus(costs.get(1)).max()));
            }
            case "conditional" -> {
                setEntrySizes(
                        expr, EntrySizes.union(entrySizesOf(argumentAt(expr, 1)), entrySizesOf(argumentAt(expr, 2))));
                Range size = nodeSize(args.get(1)).union(nodeSize(args.get(2)));
                return new CallEstimate(costs.get(0).plus(costs.get(1).union(costs.get(2))), size);
            }
            default -> {
                CallEstimate builtIn = estimateStandardCall(expr, overload, target, args);
                return new CallEstimate(builtIn.cost().plus(arguments), builtIn.size());
            }
        }
    }

    private static CelExpr argumentAt(CelExpr expr, int argument) {
        return expr.call().args().get(argument);
    }

    /** Estimates a call of a standard function, excluding its arguments. */
    private CallEstimate estimateStandardCall(CelExpr expr, String overload, @Nullable Node target, List<Node> args) {
        switch (overload) {
            case "string_format" -> {
                if (target != null) {
                    return CallEstimate.of(nodeSize(target).times(TRAVERSAL_COST_FACTOR));
                }
            }
            case "string_to_bytes" -> {
                Range size = nodeSize(args.getFirst());
                return new CallEstimate(size.times(TRAVERSAL_COST_FACTOR), new Range(size.min(), size.max() * 4));
            }
            case "bytes_to_string" -> {
                Range size = nodeSize(args.getFirst());
                return new CallEstimate(
                        size.times(TRAVERSAL_COST_FACTOR), new Range(Long.divideUnsigned(size.min(), 4), size.max()));
            }
            case "strings_quote" -> {
                Range size = nodeSize(args.getFirst());
                return new CallEstimate(
                        size.times(TRAVERSAL_COST_FACTOR), new Range(size.min() + 2, size.max() * 2 + 2));
            }
            case "starts_with_string", "ends_with_string" -> {
                return CallEstimate.of(nodeSize(args.getFirst()).times(TRAVERSAL_COST_FACTOR));
            }
            case "in_list" -> {
                return CallEstimate.of(nodeSize(args.get(1)).times(1.0));
            }
            case "matches_string" -> {
                if (target != null) {
                    Range text = nodeSize(target).plus(Range.ONE).times(TRAVERSAL_COST_FACTOR);
                    return CallEstimate.of(text.times(nodeSize(args.getFirst()).times(REGEX_COST_FACTOR)));
                }
            }
            case "contains_string" -> {
                if (target != null) {
                    return CallEstimate.of(nodeSize(target)
                            .times(TRAVERSAL_COST_FACTOR)
                            .times(nodeSize(args.getFirst()).times(TRAVERSAL_COST_FACTOR)));
                }
            }
            case "add_string", "add_bytes", "add_list" -> {
                Range size = nodeSize(args.get(0)).plus(nodeSize(args.get(1)));
                setEntrySizes(
                        expr, EntrySizes.union(entrySizesOf(argumentAt(expr, 0)), entrySizesOf(argumentAt(expr, 1))));
                return new CallEstimate(
                        overload.equals("add_list") ? Range.ONE : size.times(TRAVERSAL_COST_FACTOR), size);
            }
            case "less_string",
                    "greater_string",
                    "less_equals_string",
                    "greater_equals_string",
                    "less_bytes",
                    "greater_bytes",
                    "less_equals_bytes",
                    "greater_equals_bytes",
                    "equals",
                    "not_equals" -> {
                long left = nodeSize(args.get(0)).max();
                long right = nodeSize(args.get(1)).max();
                long smaller = Long.compareUnsigned(left, right) <= 0 ? left : right;
                return CallEstimate.of(new Range(smaller == 0 ? 0 : 1, smaller).times(TRAVERSAL_COST_FACTOR));
            }
            default -> {
                return CallEstimate.of(1);
            }
        }
        return CallEstimate.of(1);
    }

    // -------- sizes and paths

    private Node toNode(CelExpr expr) {
        List<String> path = pathOf(expr);
        if (path != null
                && !path.isEmpty()
                && (path.getFirst().equals("@result") || path.getFirst().equals("__result__"))) {
            path = null;
        }
        return new Node(path, typeOf(expr), expr, sizeOf(expr));
    }

    /** Returns the type of an expression. The name after {@code .?} is a constant without a checked type. */
    private CelType typeOf(CelExpr expr) {
        return ast.getType(expr.id()).orElse(SimpleType.DYN);
    }

    private static Range nodeSize(Node node) {
        return node.size() == null ? Range.UNKNOWN : node.size();
    }

    private Range sizeOrUnknown(CelExpr expr) {
        Range size = sizeOf(expr);
        return size == null ? Range.UNKNOWN : size;
    }

    private @Nullable Range sizeOf(CelExpr expr) {
        Range computed = sizesByExprId.get(expr.id());
        if (computed != null) {
            return computed;
        }
        Range literalSize = literalSize(expr);
        if (literalSize != null) {
            return literalSize;
        }
        List<String> path = pathOf(expr);
        Range declared = path == null || path.isEmpty() ? null : sizeAt(path);
        if (declared != null) {
            sizesByExprId.put(expr.id(), declared);
            return declared;
        }
        if (isScalar(typeOf(expr))) {
            return Range.ONE;
        }
        LocalVariable local = expr.getKind() == CelExpr.ExprKind.Kind.IDENT
                ? findLocal(expr.ident().name())
                : null;
        return local == null ? null : local.size();
    }

    private static @Nullable Range literalSize(CelExpr expr) {
        return switch (expr.getKind()) {
            case CONSTANT ->
                switch (expr.constant().getKind()) {
                    case STRING_VALUE -> Range.of(Texts.length(expr.constant().stringValue()));
                    case BYTES_VALUE -> Range.of(expr.constant().bytesValue().size());
                    default -> Range.ONE;
                };
            case LIST -> Range.of(expr.list().elements().size());
            case MAP -> Range.of(expr.map().entries().size());
            default -> null;
        };
    }

    private static boolean isScalar(CelType type) {
        return switch (type.kind()) {
            case BOOL, DOUBLE, DURATION, INT, TIMESTAMP, UINT -> true;
            case OPAQUE ->
                type instanceof OptionalType && isScalar(type.parameters().getFirst());
            default -> false;
        };
    }

    /** Returns the size range that a variable's declared type allows for the value at a path. */
    private @Nullable Range sizeAt(List<String> path) {
        DeclaredType type = variables.get(path.getFirst());
        if (type == null) {
            type = fallbackType;
        }
        if (type != null && type.isOptional()) {
            type = type.element();
        }
        for (String part : path.subList(1, path.size())) {
            if (type == null) {
                return null;
            }
            type = switch (part) {
                case "@items", "@values" -> type.element();
                case "@keys" -> type.key();
                default -> type.fields().get(part);
            };
        }
        return type == null
                ? null
                : new Range(0, type.maxElements() == Long.MAX_VALUE ? Range.MAX_UNSIGNED : type.maxElements());
    }

    private @Nullable List<String> pathOf(CelExpr expr) {
        if (expr.getKind() == CelExpr.ExprKind.Kind.IDENT) {
            LocalVariable local = findLocal(expr.ident().name());
            if (local != null) {
                return local.path();
            }
        }
        return pathsByExprId.get(expr.id());
    }

    private void setPath(CelExpr expr, @Nullable List<String> path) {
        if (path == null) {
            pathsByExprId.remove(expr.id());
        } else {
            pathsByExprId.put(expr.id(), path);
        }
    }

    private static List<String> childPath(@Nullable List<String> path, String part) {
        List<String> longer = path == null ? new ArrayList<>() : new ArrayList<>(path);
        longer.add(part);
        return longer;
    }

    private void setSize(CelExpr expr, @Nullable Range size) {
        if (size != null) {
            sizesByExprId.put(expr.id(), size);
        }
    }

    private @Nullable EntrySizes entrySizesOf(CelExpr expr) {
        EntrySizes entries = entrySizes.get(expr.id());
        if (entries != null) {
            return entries;
        }
        LocalVariable local = expr.getKind() == CelExpr.ExprKind.Kind.IDENT
                ? findLocal(expr.ident().name())
                : null;
        return local == null ? null : local.entrySizes();
    }

    private void setEntrySizes(CelExpr expr, @Nullable EntrySizes entries) {
        if (entries != null) {
            entrySizes.put(expr.id(), entries);
        }
    }

    private @Nullable LocalVariable findLocal(String name) {
        Deque<LocalVariable> shadowed = localsByName.get(name);
        return shadowed == null ? null : shadowed.peek();
    }

    private void pushLocal(String name, LocalVariable local) {
        localsByName.computeIfAbsent(name, unused -> new ArrayDeque<>()).push(local);
    }

    private void popLocal(String name) {
        localsByName.getOrDefault(name, new ArrayDeque<>()).poll();
    }
}
