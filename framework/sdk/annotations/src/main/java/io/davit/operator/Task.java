package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that runs to completion in the background, like a Job: once per resource, or with {@link #on} once per
 * request. It returns the resource's status or nothing, and may take a {@link TaskContext}.
 *
 * <p>The outcome of a run is stored in a condition named after the method, such as {@code ExportSucceeded}, and is
 * final for that run. Returning is a success, and {@link Stalled} is a failure. After {@link Waiting} the method is
 * called again. Any other exception, a crash of the operator or the loss of its Lease uses up an attempt. The condition
 * {@code ExportAttemptFailed} then has the last cause and the count in its reason, such as {@code Error:2}.
 *
 * <p>The annotation {@code davit.io/cancel: "true"} or deleting the resource cancels the task and interrupts its
 * thread. A task that fails without throwing {@link Stalled} has the reason {@code BackoffLimitExceeded}, {@code
 * OperatorRestarted}, {@code DeadlineExceeded} or {@code Cancelled}.
 *
 * <p>A task that takes the result of an {@link External} method runs again if that method's external resource is replaced,
 * as for a copy of the resource in another namespace.
 *
 * <p>A task does not start while a member is disrupted, and no ready member is disrupted until the task has finished,
 * even between its attempts.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Task {
    /**
     * An annotation such as {@code example.com/defragment}, or a field such as {@code spec.rotation}. The task then runs
     * once each time that its value changes, after the previous run has finished. Without a value, it does not run and
     * does not affect {@code Ready}.
     *
     * <p>Each run has its own attempts and deadline. If the value changes during a run, the retries of that run receive
     * the current resource. A condition such as {@code ExportRequested} has the run's number and a digest of its value.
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
