package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that runs to completion once per resource, in the background, like a Job. It returns the resource's
 * status or nothing, and may take a {@link TaskContext}.
 *
 * <p>Its outcome is stored in a condition named after it, such as {@code ExportSucceeded}, and is final. Returning is a
 * success, and {@link Stalled} is a failure. After {@link Waiting} the method is called again. Any other exception, or
 * a crash of the operator, uses up an attempt.
 *
 * <p>The annotation {@code davit.io/cancel: "true"} or deleting the resource cancels the task and interrupts its thread.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Task {
    /**
     * An annotation such as {@code example.com/defragment}, or a field such as {@code spec.rotation}. The task then runs
     * once each time that its value changes, after the previous run has finished. Without a value, it does not run and
     * does not affect {@code Ready}.
     */
    String on() default "";

    /**
     * The number of failed attempts after which the task fails. A graceful shutdown or a pause does not count, unless
     * this is 1: such a task is never repeated after an interruption.
     */
    int attempts() default 3;

    /** The time from the start of the first attempt after which the task fails, such as {@code 2h}. Defaults to no limit. */
    String deadline() default "";

    /** A boolean field that also cancels the task, such as {@code spec.cancel}. */
    String cancelledBy() default "";

    /**
     * The name from which the condition's type is derived. Defaults to the method's name, so set it to the old name when
     * you rename the method.
     */
    String name() default "";
}
