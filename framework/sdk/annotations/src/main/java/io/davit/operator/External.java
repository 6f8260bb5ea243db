package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that reconciles an external resource, outside the cluster, and returns any result that other methods
 * need.
 *
 * <p>The method is called when one of its arguments changes and also periodically, so it must be idempotent. If it
 * takes a {@link Progress} parameter, it runs in the background. A returned {@code Future}, {@code CompletionStage} or
 * {@code Mono} is awaited.
 *
 * <p>A parameter with the method's own name receives its previous result, also after a restart. Such a result, and one
 * that a {@link Cleanup} method takes, is stored encrypted, up to 64 KiB of JSON per resource. To create something only
 * once even if a response is lost, take an {@link ExternalIdentity}.
 *
 * <p>Arguments are compared by content, not with {@code equals}. The method is also called after a restart, and at a
 * time for which {@link Now#reached} returned false. The resource is ready only if the last call with the current
 * arguments succeeded. A resync does not clear that, nor does the first call after a restart until it fails or reports
 * progress.
 *
 * <p>After 3 seconds, the reconciliation continues with independent methods, and the call no longer counts toward
 * {@code max-concurrent-reconciles}. Unless it is endless, it counts toward {@code max-concurrent-calls} until it has
 * returned. A call that has timed out is not repeated until it has returned.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface External {

    /**
     * The resync interval, such as {@code 30s}, {@code 10m} or {@code 1h}. External state cannot be watched, so the
     * method is called this often even if nothing has changed. The first resync comes after a tenth to all of the
     * interval, depending on the resource's name, so that the calls for many resources are spread evenly.
     */
    String every() default "10m";

    /**
     * Whether the external resource is retained when the resource is deleted. If false, the operator must have a {@link
     * Cleanup} method.
     */
    boolean keep() default false;

    /**
     * Whether the method runs until it is interrupted, for example to follow a stream. The last value it {@linkplain
     * Progress#report reports} is its result, so the resource can be {@code Ready} while it runs. It is restarted when the spec changes.
     */
    boolean endless() default false;

    /**
     * The time after which a call is interrupted and counts as failed, such as {@code 30s}. Defaults to 10 minutes, and
     * to no limit for a method that runs in the background.
     */
    String timeout() default "";

    /** Whether the resource's {@code Ready} condition waits while a call is in progress. A failure is always reported. */
    boolean awaited() default true;

    /**
     * Whether the method checks that a {@linkplain ExternalIdentity#restored restored} result still exists, and throws
     * {@link Gone} otherwise. If false, an administrator must decide that after an interrupted cleanup.
     */
    boolean verifies() default false;

    /**
     * The name under which the method's result and idempotency key are stored. Defaults to the method's name, so set it
     * to the old name when you rename the method.
     */
    String name() default "";
}
