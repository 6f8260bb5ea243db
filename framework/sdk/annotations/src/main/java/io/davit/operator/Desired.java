package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method that returns an object which should exist, an {@code Optional} of it, or a {@code List}.
 *
 * <p>The object gets the resource's name, namespace and ownership where it has none, and is applied on the server if it differs. What an
 * empty {@code Optional} or a shorter {@code List} no longer names is deleted; an exception or {@code null} deletes nothing.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Desired {

    /**
     * The part of the resource that the object is. Required where several methods return the same kind. It is a suffix of the object's name
     * and a label's value, so it stays when the method is renamed.
     */
    String value() default "";

    /** Objects may be in other namespaces than the resource. */
    boolean anyNamespace() default false;

    /**
     * Objects stay when they are no longer desired, and when the resource is deleted. This is recorded on each object, so it also holds for later
     * releases of the operator.
     */
    boolean keep() default false;

    /** The resource is {@code Ready} only when these objects are. */
    boolean awaited() default true;

    /** Objects are deleted and created again if a change affects an immutable field and the replacement passes a dry run. */
    boolean recreate() default false;

    /** What happens to the dependents of an object that is recreated, such as its pods. */
    Cascade cascade() default Cascade.AUTO;

    /** The propagation policy of the deletion that precedes a recreation, as in {@code kubectl delete --cascade}. */
    enum Cascade {
        /** {@link #ORPHAN} for a StatefulSet whose selector and service name stay the same, otherwise {@link #BACKGROUND}. */
        AUTO,
        /** Dependents keep running, and the replacement adopts those that match its selector. */
        ORPHAN,
        /** Dependents are deleted. */
        BACKGROUND
    }
}
