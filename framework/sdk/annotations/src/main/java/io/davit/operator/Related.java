package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that references objects which the operator reads and watches but does not manage. It returns a {@link
 * Ref}, an {@code Optional} or a {@code List} of them, or a {@link Selection}.
 *
 * <p>It may take the results of other methods, for example to follow a reference in a referenced object. Methods that
 * take a {@code List} of references wait until all of them exist, unless they are not {@link #required}.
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

    /**
     * Whether methods that take a referenced object as an {@code Optional} wait while it is missing, so that an empty
     * argument means that no reference was given. Set it to {@code false} to run them without the object, as {@code
     * optional: true} does for the Secret of a pod. A {@code List} of references then provides the objects that exist.
     */
    boolean required() default true;

    /**
     * The name of the {@link TargetCluster} method that selects the cluster of the objects. By default, they are in the
     * cluster of the resource.
     */
    String in() default "";

    /** Whether the objects may be in namespaces other than the resource's. */
    boolean anyNamespace() default false;
}
