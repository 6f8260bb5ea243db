package io.davit.cel.check;

import dev.cel.common.types.CelType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What checking and estimating an expression need to know of the type that a variable was declared with. */
public interface DeclaredType {

    CelType celType();

    /** Whether it has fields that the type names. */
    boolean isObject();

    boolean isOptional();

    @Nullable
    DeclaredType key();

    /** Of a list's elements, of a map's values, of what is in an optional. */
    @Nullable
    DeclaredType element();

    /** The fields that expressions may name, by their escaped names. */
    Map<String, ? extends DeclaredType> fields();

    /** The field with a name as it is written in an expression, where a keyword may stand without escaping. */
    @Nullable
    DeclaredType field(String identifier);

    /** How many elements, entries or characters a value may have; 0 for what has none, {@link Long#MAX_VALUE} for no bound. */
    long maxElements();
}
