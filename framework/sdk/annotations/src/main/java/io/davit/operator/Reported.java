package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that returns the resource's status, or a {@code Condition} to set in addition to {@code Ready}. An
 * empty {@code Optional} leaves the status unchanged.
 *
 * <p>The framework adds the {@code Ready}, {@code Reconciling} and {@code Stalled} conditions and {@code
 * observedGeneration}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Reported {}
