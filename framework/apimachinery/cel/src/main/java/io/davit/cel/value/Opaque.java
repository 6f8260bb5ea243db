package io.davit.cel.value;

import org.jspecify.annotations.Nullable;

/** A library value, such as a quantity, an IP address or a URL, compared with {@code equals}. */
public interface Opaque {

    /** Returns the CEL type name, such as {@code kubernetes.Quantity}. */
    String typeName();

    /** Returns the size for cost calculation, which defaults to 1. */
    default long size() {
        return 1;
    }

    /** Returns the result of {@code string(x)}, or null if the conversion is unsupported. */
    default @Nullable String text() {
        return null;
    }
}
