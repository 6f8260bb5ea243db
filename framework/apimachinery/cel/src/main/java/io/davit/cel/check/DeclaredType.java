package io.davit.cel.check;

import dev.cel.common.types.CelType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The view of a variable's declared type that type checking and cost estimation need. */
public interface DeclaredType {

    CelType celType();

    /** Returns whether this is an object type with declared fields. */
    boolean isObject();

    boolean isOptional();

    @Nullable
    DeclaredType key();

    /** Returns the element type of a list, or the value type of a map or optional. */
    @Nullable
    DeclaredType element();

    /** Returns the fields that expressions can select, by their escaped names. */
    Map<String, ? extends DeclaredType> fields();

    /** Returns the field for an identifier in an expression, where reserved words need not be escaped. */
    @Nullable
    DeclaredType field(String identifier);

    /**
     * Returns the maximum number of elements, entries or characters: 0 for unsized types, {@link Long#MAX_VALUE} if
     * unbounded.
     */
    long maxElements();
}
