package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The method that runs before a deleted resource is gone, again until it succeeds. An operator has at most one.
 *
 * <p>It also runs when the resource no longer matches the operator's selector. Its parameters are {@code Optional} or {@code List}, since
 * anything may be missing by then.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Cleanup {}
