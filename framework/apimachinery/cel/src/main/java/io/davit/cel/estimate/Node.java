package io.davit.cel.estimate;

import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An expression node as seen by cost estimation.
 *
 * @param path the path from a variable, made of field names, {@code @items}, {@code @keys} and {@code @values}; null if
 *     there is none
 * @param size null if it must be derived from the path or type
 */
record Node(
        @Nullable List<String> path,
        CelType type,
        @Nullable CelExpr expr,
        @Nullable Range size) {}
