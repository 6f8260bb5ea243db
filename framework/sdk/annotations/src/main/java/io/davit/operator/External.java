package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that reconciles an external resource, outside the cluster, and returns any result that other methods
 * need.
 *
 * <p>The method is called when one of its arguments changes and also periodically, so it must be idempotent. If it
 * takes a {@link Progress} parameter, it runs in the background without a time limit.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface External {

    /**
     * The resync interval, such as {@code 30s}, {@code 10m} or {@code 1h}. External state cannot be watched, so the
     * method is called this often even if nothing has changed.
     */
    String every() default "10m";

    /**
     * Whether the external resource is retained when the resource is deleted. If false, the operator must have a {@link
     * Cleanup} method.
     */
    boolean keep() default false;

    /**
     * Whether the method runs until it is interrupted, for example to follow a stream. The last value it {@linkplain
     * Progress#report reports} is its result, so the resource can be {@code Ready} while it runs.
     */
    boolean endless() default false;
}
