package io.davit.generator.constraint;

import org.jspecify.annotations.Nullable;

/**
 * A limit and its violation message.
 *
 * @param message null for the API server's default message
 */
record Constraint(Limit limit, @Nullable String message) {}
