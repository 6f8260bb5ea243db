package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the operator's finalizer method. It runs before a deleted resource is removed, and is retried until it
 * succeeds. An operator has at most one.
 *
 * <p>It also runs when the resource stops matching the operator's selector. Parameters that take other methods' results
 * must be {@code Optional} or {@code List}, because those objects may no longer exist.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Cleanup {}
