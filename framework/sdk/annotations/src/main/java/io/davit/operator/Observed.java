package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that reads the state of the managed system, such as its members and their health. It must change
 * nothing. Its result is never stored or reused: each method that takes it receives an observation that was made after
 * the operator's last change.
 *
 * <p>A parameter that is named after a {@link Desired} method receives its live objects, even if that method takes the
 * observation. If the call fails or times out, the observation is unknown: an {@code Optional} parameter is empty, other
 * methods that take it wait, and the resource is not ready.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Observed {

    /** The longest time between observations, such as {@code 10s}. */
    String every() default "30s";

    /** The time after which a call is interrupted. The reconciliation waits this long at most. */
    String timeout() default "5s";
}
