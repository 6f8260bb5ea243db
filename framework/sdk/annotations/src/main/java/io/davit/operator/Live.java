package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter that receives the live objects of a {@link Desired} method without waiting for that method, which may
 * therefore take this one's result. The parameter is an {@code Optional} or a {@code List}.
 *
 * <p>The objects include the operator's own writes. If the other method changes or adopts one later in the same
 * reconcile, the resource is reconciled again. While their {@linkplain TargetCluster target} is unavailable, the method
 * waits.
 *
 * <p>In an operator with {@code formerFieldManagers}, that includes an object with the other method's default
 * name that awaits its adoption. If there are only objects with other names, the method waits until they are labeled.
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface Live {}
