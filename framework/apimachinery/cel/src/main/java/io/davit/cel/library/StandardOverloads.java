package io.davit.cel.library;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.SimpleType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The standard overloads in cel-go's order, including those that only cel-go has. The first match determines the
 * inferred type, so the order affects error messages.
 */
final class StandardOverloads {

    private static final List<String> COMPARISON_ORDER = List.of(
            "bool",
            "int64",
            "int64_double",
            "int64_uint64",
            "uint64",
            "uint64_double",
            "uint64_int64",
            "double",
            "double_int64",
            "double_uint64",
            "string",
            "bytes",
            "timestamp",
            "duration");
    private static final List<String> ARITHMETIC_ORDER = List.of(
            "bytes",
            "double",
            "duration_duration",
            "duration_timestamp",
            "int64",
            "timestamp_duration",
            "timestamp_timestamp",
            "list",
            "string",
            "uint64");
    private static final Map<String, List<String>> ORDER_BY_FUNCTION = Map.of(
            "_+_",
            List.of(
                    "bytes",
                    "double",
                    "duration_duration",
                    "duration_timestamp",
                    "timestamp_duration",
                    "int64",
                    "list",
                    "string",
                    "uint64"),
            "double",
            List.of("double_to_double", "int64_to_double", "string_to_double", "uint64_to_double"),
            "size",
            List.of(
                    "size_bytes",
                    "bytes_size",
                    "size_list",
                    "list_size",
                    "size_map",
                    "map_size",
                    "size_string",
                    "string_size"),
            "string",
            List.of(
                    "string_to_string",
                    "bool_to_string",
                    "bytes_to_string",
                    "double_to_string",
                    "duration_to_string",
                    "int64_to_string",
                    "timestamp_to_string",
                    "uint64_to_string"),
            "timestamp",
            List.of("timestamp_to_timestamp", "int64_to_timestamp", "string_to_timestamp"),
            "uint",
            List.of("uint64_to_uint64", "double_to_uint64", "int64_to_uint64", "string_to_uint64"));

    private static final Set<String> COMPARISON_OPERATORS = Set.of("_<_", "_<=_", "_>_", "_>=_");
    private static final Set<String> ARITHMETIC_OPERATORS = Set.of("-_", "_-_", "_*_", "_/_");

    /** The functions whose arguments are checked against a signature at run time. */
    private static final Set<String> TYPE_GUARDED_FUNCTIONS = Set.of(
            "bool",
            "bytes",
            "double",
            "duration",
            "int",
            "string",
            "timestamp",
            "uint",
            "getFullYear",
            "getMonth",
            "getDayOfYear",
            "getDayOfMonth",
            "getDate",
            "getDayOfWeek",
            "getHours",
            "getMinutes",
            "getSeconds",
            "getMilliseconds");

    private StandardOverloads() {}

    static boolean isTypeGuarded(String function) {
        return TYPE_GUARDED_FUNCTIONS.contains(function);
    }

    static CelFunctionDecl withCelGoOverloads(CelFunctionDecl declaration) {
        List<CelOverloadDecl> overloads = new ArrayList<>(declaration.overloads());
        switch (declaration.name()) {
            case "duration" ->
                overloads.add(
                        CelOverloadDecl.newGlobalOverload("int64_to_duration", SimpleType.DURATION, SimpleType.INT));
            case "int" ->
                overloads.add(
                        CelOverloadDecl.newGlobalOverload("duration_to_int64", SimpleType.INT, SimpleType.DURATION));
            default -> {
                // cel-go has no others
            }
        }
        List<String> order = overloadOrder(declaration.name());
        if (!order.isEmpty()) {
            overloads.sort(Comparator.comparingInt(overload -> overloadRank(overload.overloadId(), order)));
        }
        return CelFunctionDecl.newFunctionDeclaration(declaration.name(), overloads);
    }

    private static List<String> overloadOrder(String function) {
        if (COMPARISON_OPERATORS.contains(function)) {
            return COMPARISON_ORDER;
        }
        return ARITHMETIC_OPERATORS.contains(function)
                ? ARITHMETIC_ORDER
                : ORDER_BY_FUNCTION.getOrDefault(function, List.of());
    }

    /**
     * Returns the position of an overload in cel-go's order, matching either its entire ID or the part after the
     * operation name.
     */
    private static int overloadRank(String id, List<String> order) {
        int exactIndex = order.indexOf(id);
        if (exactIndex >= 0) {
            return exactIndex;
        }
        String operands = id.replaceFirst("^(less|greater)(_equals)?_|^(add|subtract|multiply|divide|negate)_", "");
        int index = order.indexOf(operands);
        return index < 0 ? order.size() : index;
    }
}
