package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that references objects which the operator reads and watches but does not manage. It returns a {@link
 * Ref}, an {@code Optional} of one, or a {@link Selection}.
 *
 * <p>It takes only the resource, because it is also used to map a changed object to the resources that must be
 * reconciled.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Related {

    /**
     * A label selector that limits which objects are watched and cached. Objects that do not match are treated as
     * missing.
     */
    String selector() default "";

    /** Whether the objects may be in namespaces other than the resource's. */
    boolean anyNamespace() default false;
}
