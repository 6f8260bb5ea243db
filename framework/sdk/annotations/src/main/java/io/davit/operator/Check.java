package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method that throws {@link Stalled} if the resource is invalid. It runs before every reconcile; nothing is written if it throws.
 *
 * <p>With {@code davit-webhook} the API server asks it too, and refuses what is invalid. It may then take an {@link Admission} beside the resource.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Check {}
