package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that returns the resource's status, or conditions. An empty {@code Optional} leaves the status unchanged.
 *
 * <p>A condition is a fabric8 {@code Condition}, or of the class that the status has in its field {@code conditions}. The
 * framework sets its {@code lastTransitionTime} and {@code observedGeneration}, and adds the {@linkplain
 * Operator#standardConditions standard conditions}. To report why another method has no result, take its {@link Outcome}.
 * To report on the whole reconcile, take the {@link Problems}.
 *
 * <p>The reported fields keep their values while the method waits or fails. Its conditions are removed meanwhile,
 * unless the standard conditions are turned off.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Reported {}
