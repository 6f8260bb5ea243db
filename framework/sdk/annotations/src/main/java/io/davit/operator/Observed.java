package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that reads the state of the managed system, such as its members and their health. It must change
 * nothing. Its result is never stored or reused: each method that takes it receives an observation that was made after
 * the operator's last change. A parameter that is named after a {@link Desired} method receives its live objects, even
 * if that method takes the observation.
 *
 * <p>If the call fails or times out, the observation is unknown, and the resource is not ready. A method that requires
 * the observation is then not called, and such a guard defers every member. A method that takes it as an {@code
 * Optional} runs with an empty one, but nothing that depends on the result is pruned, and no ready member that depends
 * on it is disrupted.
 *
 * <p>A {@link Desired} method must take the observation as an {@code Optional}, or as {@link Done} if this method is
 * {@code void}, so that an outage never blocks a repair. With {@code Done}, it creates its missing objects while the
 * observation is unknown, and updates none.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Observed {

    /** The longest time between observations, such as {@code 10s}. */
    String every() default "30s";

    /** The time after which a call is interrupted. The reconciliation waits this long at most. */
    String timeout() default "5s";
}
