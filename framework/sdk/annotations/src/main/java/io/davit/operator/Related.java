package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method that names objects which others make: it returns a {@link Ref}, an {@code Optional} of it, or a {@link Selection}.
 *
 * <p>It takes the resource alone, since it also answers which resources a changed object concerns.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Related {

    /** A label selector that narrows what is watched and kept in memory. Objects that do not match it count as missing. */
    String selector() default "";

    /** Objects may be in other namespaces than the resource. */
    boolean anyNamespace() default false;
}
