package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that validates the resource and throws {@link Stalled} if it is invalid. The method runs before every
 * reconciliation; if it throws, no objects are written.
 *
 * <p>With {@code davit-webhook} on the class path, the method also serves as a validating admission webhook, so the API
 * server rejects invalid resources. It may then take an {@link Admission} as its second parameter.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Check {}
