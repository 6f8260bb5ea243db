package io.davit.cel.library;

import io.davit.cel.value.Bytes;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.Opaque;
import io.davit.cel.value.Texts;
import org.jspecify.annotations.Nullable;

/**
 * The runtime costs of calls, matching cel-go and Kubernetes' libraries.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#resource-constraints">Resource constraints</a>
 */
final class RuntimeCosts {

    private RuntimeCosts() {}

    /** Returns null for the default cost of 1. */
    static @Nullable RunCost forCall(String function, String overload) {
        RunCost versioned = forOverload(overload);
        if (versioned != null) {
            return versioned;
        }
        RunCost library = forFunction(function, overload);
        return library != null ? library : forStandardOverload(overload);
    }

    /** Returns the cost function of an overload whose library defines its own. */
    private static @Nullable RunCost forOverload(String overload) {
        return switch (overload) {
            case "list_sets_contains_list", "list_sets_intersects_list" ->
                (a, result) -> 1 + RunCost.sizeWithin(a[0]) * RunCost.sizeWithin(a[1]);
            case "list_sets_equivalent_list" ->
                (a, result) -> 1 + 2 * RunCost.sizeWithin(a[0]) * RunCost.sizeWithin(a[1]);
            case "list_slice", "lists_range", "list_reverse" -> (a, result) -> 11 + RunCost.sizeWithin(result);
            case "list_flatten", "list_flatten_int" ->
                (a, result) -> 11 + RunCost.sizeWithin(a[0]) * (a.length > 1 && a[1] instanceof Long depth ? depth : 1);
            case "list_distinct" -> (a, result) -> selfComparisonCost(a[0]);
            default ->
                !overload.startsWith("list_")
                        ? null
                        : overload.endsWith("_sort")
                                ? (a, result) -> selfComparisonCost(a[0])
                                : overload.endsWith("_sortByAssociatedKeys")
                                        ? (a, result) -> selfComparisonCost(a[1])
                                        : null;
        };
    }

    private static long selfComparisonCost(Object value) {
        if (!(value instanceof ListValue list) || list.size() == 0) {
            return 11;
        }
        Object first = list.get(0);
        double factor = first instanceof String || first instanceof Bytes ? 2 + RunCost.TRAVERSAL : 2;
        double size = list.size();
        return (long) (size * size * factor) + 11;
    }

    private static @Nullable RunCost forFunction(String function, String overload) {
        return switch (function) {
            // Two checks nearly exhaust the cost limit of one expression.
            case "check" -> (a, result) -> 350_000;
            case "fieldSelector", "labelSelector" -> (a, result) -> selectorCost(RunCost.size(a[1]));
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" -> (a, result) -> traversalCost(a[0]);
            case "url",
                    "lowerAscii",
                    "upperAscii",
                    "substring",
                    "trim",
                    "jsonpatch.escapeKey",
                    "cidr",
                    "isIP",
                    "isCIDR",
                    "quantity",
                    "isQuantity",
                    "semver",
                    "isSemver" -> (a, result) -> RunCost.traversal(RunCost.size(a[0]));
            case "ip" ->
                overload.equals("cidr_ip") ? RunCost.ONE : (a, result) -> RunCost.traversal(RunCost.size(a[0]));
            case "replace", "split", "ip.isCanonical" ->
                (a, result) -> (long) Math.ceil(RunCost.size(a[0]) * 2 * RunCost.TRAVERSAL);
            case "join" -> (a, result) -> (long) Math.ceil(RunCost.size(result) * 2 * RunCost.TRAVERSAL);
            case "find", "findAll" -> (a, result) -> regexCost(RunCost.size(a[0]), RunCost.size(a[1]));
            case "containsIP" ->
                (a, result) -> (long) Math.ceil(2 * RunCost.size(a[0]) * RunCost.TRAVERSAL)
                        + (overload.equals("cidr_contains_ip_string") ? RunCost.traversal(RunCost.size(a[1])) : 0);
            case "containsCIDR" ->
                (a, result) -> (long) Math.ceil(2 * RunCost.size(a[0]) * RunCost.TRAVERSAL)
                        + RunCost.traversal(RunCost.size(a[0]))
                        + 1
                        + (overload.equals("cidr_contains_cidr_string") ? RunCost.traversal(RunCost.size(a[1])) : 0);
            case "validate" ->
                (a, result) -> a[0] instanceof FormatLibrary.Format format
                        ? regexCost(RunCost.size(a[1]), format.patternLength())
                        : 1;
            case "_==_" -> (a, result) -> a[0] instanceof Opaque ? 1 : comparisonCost(a);
            default -> null;
        };
    }

    /** Returns the cost function of a standard CEL overload. */
    private static @Nullable RunCost forStandardOverload(String overload) {
        return switch (overload) {
            case "starts_with_string",
                    "ends_with_string",
                    "string_to_bytes",
                    "bytes_to_string",
                    "strings_quote",
                    "string_format" -> (a, result) -> RunCost.traversal(RunCost.sizeWithin(a[0]));
            case "in_list" -> (a, result) -> RunCost.sizeWithin(a[1]);
            case "less_string",
                    "greater_string",
                    "less_equals_string",
                    "greater_equals_string",
                    "less_bytes",
                    "greater_bytes",
                    "less_equals_bytes",
                    "greater_equals_bytes",
                    "equals",
                    "not_equals" -> (a, result) -> comparisonCost(a);
            case "add_string", "add_bytes" ->
                (a, result) -> RunCost.traversal(RunCost.sizeWithin(a[0]) + RunCost.sizeWithin(a[1]));
            case "matches_string" -> (a, result) -> regexCost(RunCost.sizeWithin(a[0]), RunCost.sizeWithin(a[1]));
            case "contains_string" ->
                (a, result) ->
                        RunCost.traversal(RunCost.sizeWithin(a[0])) * RunCost.traversal(RunCost.sizeWithin(a[1]));
            default -> null;
        };
    }

    private static long comparisonCost(Object[] arguments) {
        return RunCost.traversal(Math.min(RunCost.sizeWithin(arguments[0]), RunCost.sizeWithin(arguments[1])));
    }

    /** RE2's cost is the input length times the number of states, estimated as one per four pattern characters. */
    private static long regexCost(long inputLength, long patternLength) {
        return (long) Math.ceil((1.0 + inputLength) * RunCost.TRAVERSAL)
                * (long) Math.ceil(patternLength * RunCost.PATTERN_LENGTH);
    }

    private static long selectorCost(long length) {
        return 10 + RunCost.traversal(length) + (long) Math.ceil(Math.ceil(length * 0.5) * 50);
    }

    /** Returns the cost of traversing every leaf of a value once. */
    private static long traversalCost(Object value) {
        return switch (value) {
            case String text -> (long) (Texts.utf8(text).length * RunCost.TRAVERSAL);
            case Bytes bytes -> (long) (bytes.size() * RunCost.TRAVERSAL);
            case ListValue list -> {
                long cost = 0;
                for (Object element : list) {
                    cost += traversalCost(element);
                }
                yield cost;
            }
            case MapValue map -> {
                long cost = 0;
                for (Object key : map.keys()) {
                    Object entry = map.find(key);
                    cost += traversalCost(key) + (entry == null ? 1 : traversalCost(entry));
                }
                yield cost;
            }
            default -> 1;
        };
    }
}
