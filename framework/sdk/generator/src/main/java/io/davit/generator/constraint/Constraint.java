package io.davit.generator.constraint;

import org.jspecify.annotations.Nullable;

/**
 * A limit, and what to tell whoever exceeds it.
 *
 * @param message null for what the server says by itself
 */
record Constraint(Limit limit, @Nullable String message) {}
