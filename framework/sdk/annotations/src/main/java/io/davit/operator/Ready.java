package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter whose object must be ready before the method is called, or a method that defines readiness.
 *
 * <p>By default, readiness follows the kstatus rules, and a custom resource without a status is not ready as an
 * argument. A {@code @Ready} method replaces these rules for the objects of the method after which its second parameter
 * is named. It is called for each object and returns a {@code boolean}, or throws {@link Waiting} or {@link Stalled}
 * with the cause.
 *
 * <p>For an {@link Observed} method, it decides from the observation whether the resource is ready.
 *
 * <p>For a {@link Task}, the method reads the outcome from a status: true if the task has succeeded, {@link Stalled} if
 * it has failed, and false if it has not finished. A task is not started for a resource whose status has an outcome.
 */
@Documented
@Target({ElementType.PARAMETER, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Ready {}
