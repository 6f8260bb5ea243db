package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method that brings something outside the cluster to the desired state, and returns what other methods need to know of it.
 *
 * <p>It is called when one of its parameters changed, and at regular intervals, so it must be repeatable. With a {@link Progress} as parameter it
 * may take as long as it needs.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface External {

    /** How often to call it without a change, since nothing outside can be watched: {@code 30s}, {@code 10m}, {@code 1h}. */
    String every() default "10m";

    /** Nothing has to be cleaned up when the resource is deleted. Otherwise a {@link Cleanup} method is required. */
    boolean keep() default false;

    /**
     * The work goes on for as long as nothing ends it, such as that of a method which follows something. What it {@linkplain Progress#report reports} is its
     * result, so the resource can be {@code Ready} meanwhile.
     */
    boolean endless() default false;
}
