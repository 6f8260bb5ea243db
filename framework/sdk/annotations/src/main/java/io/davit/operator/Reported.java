package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method that returns the resource's status, or a {@code Condition} to stand beside {@code Ready}. An empty {@code Optional} leaves the status as it is.
 *
 * <p>{@code Ready}, {@code Reconciling}, {@code Stalled} and {@code observedGeneration} are added by the framework.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Reported {}
