package io.davit.model.quantity;

/** The notation of a quantity's suffix: {@code 12e6}, {@code 12Mi} or {@code 12M}. */
enum Format {
    EXPONENT,
    BINARY,
    DECIMAL
}
