package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a custom resource whose controller writes {@code status.observedGeneration}. Its CRD defaults that field to -1,
 * so that Helm and Flux wait until the controller has seen a new resource.
 *
 * <p>This is implied if the CRD is generated together with the kind's {@link Operator}.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Reconciled {}
