package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that makes a member part of a replicated system. Its second parameter is the member, which exists but
 * may not be running yet. It is called until it returns, and only then is the next member created.
 *
 * <p>It is also called for the initial members, and for a member whose deferred removal is no longer wanted, so it must
 * do nothing for one that has already joined.
 *
 * <p>It is called again for a member that comes back with a new PVC, from a volume claim template or from a {@link
 * Desired} method. The resource then gets the Warning Event {@code VolumeReplaced}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Join {

    /** The {@link Desired} method that provides the members. It must have a {@link BeforeDisruption} method. */
    String value();

    /** The time after which a call is interrupted and counts as failed. Throw {@link Waiting} during longer work. */
    String timeout() default "30s";
}
