package io.davit.cel.estimate;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Cost estimates for library calls, matching Kubernetes and cel-go's extensions. Any change could reject CRDs that were
 * accepted before.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#resource-constraints">Resource constraints</a>
 */
final class CallEstimates {

    private static final double TRAVERSAL_COST_FACTOR = 0.1;
    private static final double REGEX_COST_FACTOR = 0.25;
    private static final long LIST_COST = 10;
    private static final Range IP_ADDRESS_SIZE = new Range(4, 16);
    private static final double ASSUMED_FORMAT_REGEX_LENGTH = 128;
    private static final long MAX_FORMAT_LENGTH = 64;

    private final Function<List<String>, @Nullable Range> sizeByPath;

    /**
     * @param sizeByPath returns the size of the value at a path, or null if it is unknown
     */
    CallEstimates(Function<List<String>, @Nullable Range> sizeByPath) {
        this.sizeByPath = sizeByPath;
    }

    /** Returns null for CEL's standard functions. */
    @Nullable
    CallEstimate estimateCall(String function, String overload, @Nullable Node target, List<Node> args) {
        CallEstimate extension = estimateExtensionCall(overload, target, args);
        return extension != null ? extension : estimateKubernetesCall(function, overload, target, args);
    }

    // -------- cel-go's extensions: sets, and lists in version 3

    private @Nullable CallEstimate estimateExtensionCall(String overload, @Nullable Node target, List<Node> args) {
        switch (overload) {
            case "list_sets_contains_list", "list_sets_intersects_list" -> {
                return setOperationCost(args, 1);
            }
            case "list_sets_equivalent_list" -> {
                return setOperationCost(args, 2);
            }
            case "lists_range" -> {
                return allocationCost(1, Range.of(nonNegativeIntLiteral(args.getFirst(), Range.MAX_UNSIGNED)));
            }
            default -> {
                // of a list
            }
        }
        if (target == null || !overload.startsWith("list_")) {
            return null;
        }
        switch (overload) {
            case "list_slice" -> {
                Range size = sizeOf(target);
                long start = nonNegativeIntLiteral(args.get(0), 0);
                long end = nonNegativeIntLiteral(args.get(1), size.max());
                return allocationCost(1, Range.of(end - start));
            }
            case "list_reverse" -> {
                return allocationCost(1, sizeOf(target));
            }
            case "list_flatten" -> {
                return allocationCost(1, sizeOf(target));
            }
            case "list_flatten_int" -> {
                return allocationCost(
                        Range.toDouble(nonNegativeIntLiteral(args.getFirst(), Range.MAX_UNSIGNED)), sizeOf(target));
            }
            case "list_distinct" -> {
                return allocationCost(2, sizeOf(target).times(sizeOf(target)));
            }
            default -> {
                if (overload.endsWith("_sort")) {
                    return sortCost(overload, sizeOf(target));
                }
                return overload.endsWith("_sortByAssociatedKeys") ? sortCost(overload, sizeOf(args.getFirst())) : null;
            }
        }
    }

    private static CallEstimate sortCost(String overload, Range size) {
        boolean hasStringElements = overload.startsWith("list_string_") || overload.startsWith("list_bytes_");
        return allocationCost(hasStringElements ? 2 + TRAVERSAL_COST_FACTOR : 2, size.times(size));
    }

    private CallEstimate setOperationCost(List<Node> args, double factor) {
        Range pairs = sizeOf(args.get(0)).times(sizeOf(args.get(1)));
        return CallEstimate.of(pairs.times(factor).plus(Range.ONE));
    }

    private static CallEstimate allocationCost(double factor, Range size) {
        return new CallEstimate(size.times(factor).plus(Range.ONE).plus(Range.of(LIST_COST)), size);
    }

    /** Returns the value of an integer literal, or the default. */
    private static long nonNegativeIntLiteral(Node node, long fallback) {
        CelExpr expr = node.expr();
        return expr != null
                        && expr.getKind() == CelExpr.ExprKind.Kind.CONSTANT
                        && expr.constant().getKind() == CelConstant.Kind.INT64_VALUE
                ? Math.max(0, expr.constant().int64Value())
                : fallback;
    }

    // -------- Kubernetes' own libraries

    private @Nullable CallEstimate estimateKubernetesCall(
            String function, String overload, @Nullable Node target, List<Node> args) {
        return switch (function) {
            case "check" -> CallEstimate.of(350_000);
            case "serviceAccount",
                    "path",
                    "group",
                    "resource",
                    "subresource",
                    "namespace",
                    "name",
                    "allowed",
                    "reason",
                    "error",
                    "errored",
                    "masked",
                    "prefixLength",
                    "family",
                    "isUnspecified",
                    "isLoopback",
                    "isLinkLocalMulticast",
                    "isLinkLocalUnicast",
                    "isGlobalUnicast",
                    "format.named",
                    "sign",
                    "asInteger",
                    "isInteger",
                    "asApproximateFloat",
                    "isGreaterThan",
                    "isLessThan",
                    "compareTo",
                    "add",
                    "sub",
                    "major",
                    "minor",
                    "patch",
                    "getScheme",
                    "getHostname",
                    "getHost",
                    "getPort",
                    "getEscapedPath",
                    "getQuery" -> CallEstimate.of(1);
            case "fieldSelector", "labelSelector" -> args.size() == 1 ? selectorCost(sizeOf(args.getFirst())) : null;
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" ->
                target == null ? null : traversalCost(target);
            case "url", "jsonpatch.escapeKey" ->
                args.size() == 1 ? linearCost(sizeOf(args.getFirst()), TRAVERSAL_COST_FACTOR) : null;
            case "lowerAscii", "upperAscii", "substring", "trim" ->
                target == null ? null : linearCost(sizeOf(target), TRAVERSAL_COST_FACTOR);
            case "replace" ->
                target == null || args.size() < 2
                        ? null
                        : replaceCost(sizeOf(target), sizeOf(args.get(0)), sizeOf(args.get(1)));
            case "split" -> target == null ? null : splitCost(sizeOf(target), args);
            case "join" -> target == null ? null : joinCost(target, args);
            case "find", "findAll" ->
                target == null || args.isEmpty() ? null : findCost(sizeOf(target), sizeOf(args.getFirst()));
            case "cidr", "isIP", "isCIDR", "quantity", "isQuantity", "semver", "isSemver" ->
                args.isEmpty() ? null : CallEstimate.of(sizeOf(args.getFirst()).times(TRAVERSAL_COST_FACTOR));
            case "ip" ->
                overload.equals("cidr_ip")
                        ? CallEstimate.of(1)
                        : args.isEmpty()
                                ? null
                                : CallEstimate.of(sizeOf(args.getFirst()).times(TRAVERSAL_COST_FACTOR));
            case "ip.isCanonical" ->
                args.isEmpty() ? null : CallEstimate.of(sizeOf(args.getFirst()).times(2 * TRAVERSAL_COST_FACTOR));
            case "containsIP" ->
                args.isEmpty()
                        ? null
                        : CallEstimate.of(
                                plusParseCost(ipComparisonCost(), overload.equals("cidr_contains_ip_string"), args));
            case "containsCIDR" ->
                args.isEmpty()
                        ? null
                        : CallEstimate.of(plusParseCost(
                                ipComparisonCost()
                                        .plus(IP_ADDRESS_SIZE.times(TRAVERSAL_COST_FACTOR))
                                        .plus(Range.ONE),
                                overload.equals("cidr_contains_cidr_string"),
                                args));
            case "validate" ->
                args.isEmpty()
                        ? null
                        : CallEstimate.of(sizeOf(args.getFirst())
                                .times(TRAVERSAL_COST_FACTOR)
                                .times(ASSUMED_FORMAT_REGEX_LENGTH * REGEX_COST_FACTOR));
            case "_==_" -> args.size() == 2 ? equalityCost(args.get(0), args.get(1)) : null;
            default -> null;
        };
    }

    private static CallEstimate selectorCost(Range length) {
        Range requirements = length.times(0.5).times(50.0);
        return CallEstimate.of(
                Range.of(LIST_COST).plus(length.times(TRAVERSAL_COST_FACTOR)).plus(requirements));
    }

    private CallEstimate traversalCost(Node target) {
        Node element = elementNode(target);
        if (element == null) {
            return CallEstimate.of(sizeOf(target).times(TRAVERSAL_COST_FACTOR));
        }
        Range each = Range.ONE;
        if (element.type().kind() == CelKind.STRING || element.type().kind() == CelKind.BYTES) {
            each = each.plus(sizeOf(element).times(TRAVERSAL_COST_FACTOR));
        }
        return CallEstimate.of(sizeOf(target).times(each));
    }

    private static CallEstimate linearCost(Range size, double factor) {
        return new CallEstimate(size.times(factor), size);
    }

    private static CallEstimate replaceCost(Range size, Range searchSize, Range replacementSize) {
        long maxCount = 0;
        long maxKept = 0;
        if (searchSize.min() == 0) {
            maxCount = Range.saturatedAdd(size.max(), 1);
            maxKept = size.max();
        } else if (Long.compareUnsigned(replacementSize.max(), searchSize.min()) <= 0) {
            maxKept = size.max();
        } else {
            maxCount = Range.fromDouble(Math.ceil(Range.toDouble(size.max()) / Range.toDouble(searchSize.min())));
        }
        long minCount = 0;
        long minKept = 0;
        if (searchSize.max() == 0) {
            minCount = Range.saturatedAdd(size.min(), 1);
            minKept = size.min();
        } else if (Long.compareUnsigned(searchSize.max(), replacementSize.min()) <= 0) {
            minKept = size.min();
        } else {
            minCount = Range.fromDouble(Math.ceil(Range.toDouble(size.min()) / Range.toDouble(searchSize.max())));
        }
        Range result = new Range(minCount, maxCount).times(replacementSize).plus(new Range(minKept, maxKept));
        return new CallEstimate(size.times(2 * TRAVERSAL_COST_FACTOR), result);
    }

    private static CallEstimate splitCost(Range size, List<Node> args) {
        long max = args.size() > 1 ? literalLimit(args.get(1), size.max()) : size.max();
        return new CallEstimate(size.times(2 * TRAVERSAL_COST_FACTOR), new Range(0, max));
    }

    private static long literalLimit(Node node, long fallback) {
        CelExpr expr = node.expr();
        return expr != null
                        && expr.getKind() == CelExpr.ExprKind.Kind.CONSTANT
                        && expr.constant().getKind() == CelConstant.Kind.INT64_VALUE
                ? expr.constant().int64Value()
                : fallback;
    }

    private CallEstimate joinCost(Node target, List<Node> args) {
        Range elements = sizeOf(target);
        Range size = Range.ZERO;
        Node element = elementNode(target);
        if (element != null) {
            size = elements.times(sizeOf(element));
        }
        if (!args.isEmpty()) {
            Range separators = new Range(
                    elements.min() == 0 ? 0 : elements.min() - 1, elements.max() == 0 ? 0 : elements.max() - 1);
            size = size.plus(sizeOf(args.getFirst()).times(separators));
        }
        return new CallEstimate(size.times(TRAVERSAL_COST_FACTOR), size);
    }

    private static CallEstimate findCost(Range text, Range pattern) {
        Range cost = text.plus(Range.ONE).times(TRAVERSAL_COST_FACTOR).times(pattern.times(REGEX_COST_FACTOR));
        return new CallEstimate(cost, new Range(0, text.max()));
    }

    private static Range ipComparisonCost() {
        return IP_ADDRESS_SIZE.plus(IP_ADDRESS_SIZE).times(TRAVERSAL_COST_FACTOR);
    }

    private Range plusParseCost(Range cost, boolean parsesString, List<Node> args) {
        return parsesString ? cost.plus(sizeOf(args.getFirst()).times(TRAVERSAL_COST_FACTOR)) : cost;
    }

    private static @Nullable CallEstimate equalityCost(Node left, Node right) {
        CelType type = left.type();
        if (!type.equals(right.type())) {
            return null;
        }
        return switch (type.name()) {
            case "net.IP",
                    "net.CIDR",
                    "kubernetes.Quantity",
                    "kubernetes.Semver",
                    "kubernetes.authorization.Authorizer",
                    "kubernetes.authorization.PathCheck",
                    "kubernetes.authorization.GroupCheck",
                    "kubernetes.authorization.ResourceCheck",
                    "kubernetes.authorization.Decision" -> CallEstimate.of(1);
            case "kubernetes.NamedFormat" ->
                CallEstimate.of(new Range(1, MAX_FORMAT_LENGTH).times(TRAVERSAL_COST_FACTOR));
            case "kubernetes.URL" -> {
                // Kubernetes uses only the size of the right operand
                Range size = right.size() == null ? Range.ONE : right.size();
                yield CallEstimate.of(new Range(1, size.max()).times(TRAVERSAL_COST_FACTOR));
            }
            default -> null;
        };
    }

    private Range sizeOf(Node node) {
        if (node.size() != null) {
            return node.size();
        }
        Range size = node.path() == null || node.path().isEmpty() ? null : sizeByPath.apply(node.path());
        return size == null ? Range.UNKNOWN : size;
    }

    /** Returns the node for a list's elements, or null if it is not a list. */
    private static @Nullable Node elementNode(Node list) {
        if (list.type().parameters().isEmpty()) {
            return null;
        }
        List<String> path = null;
        if (list.path() != null) {
            path = new ArrayList<>(list.path());
            path.add("@items");
        }
        return new Node(path, list.type().parameters().getFirst(), null, null);
    }
}
