package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method that returns the resource's spec with defaults applied to unset fields. It runs before every
 * reconciliation.
 *
 * <p>With {@code davit-webhook} on the class path, the method also serves as a mutating admission webhook, so the
 * defaults are persisted. In a {@link Webhook} it may return the entire object.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Defaults {}
