package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a finalizer method. It runs before a deleted resource is removed, and when the resource stops matching the
 * operator's selector, but only if the operator began the work that it undoes. It is retried until it succeeds, so it
 * must be idempotent. The annotation {@code davit.io/deletion-policy: Retain} on the resource skips it.
 *
 * <p>Parameters that take other methods' results must be {@code Optional} or {@code List}. The results of {@link
 * External} methods are stored for it, and so are Secrets and ConfigMaps, in case they are deleted first.
 *
 * <p>If a call of the {@link External} method began but left no result, it is repeated until it returns one. The
 * argument is empty if that method throws {@link Stalled} or {@code IllegalArgumentException}, lacks an argument, or
 * runs in the background. A cleanup that takes the {@link ExternalIdentity} runs without the repetition.
 *
 * <p>The cleanup receives the resource with its {@link Defaults}, and with the last accepted spec if a {@link Check}
 * rejects the current one. Nothing is called for a resource that was always rejected.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Cleanup {
    /**
     * The {@link External} method whose work this one undoes. Such cleanups run in reverse dependency order. At most one
     * cleanup names no method: it runs last, and covers the remaining ones.
     */
    String value() default "";

    /** The time after which a call is interrupted and counts as failed, such as {@code 30s}. */
    String timeout() default "10m";
}
