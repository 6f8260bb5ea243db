package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The method that returns the resource's spec with defaults for what is not set. It runs before every reconcile.
 *
 * <p>With {@code davit-webhook} the API server asks it too, and stores the defaults. In a {@link Webhook} it may return the whole object.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Defaults {}
