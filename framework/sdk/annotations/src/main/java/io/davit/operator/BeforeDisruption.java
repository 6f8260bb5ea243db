package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a guard: a method that is called before a member of a replicated system is restarted, removed or replaced. The
 * members are then disrupted one at a time, and a ready one only while the others are ready.
 *
 * <p>The second parameter is the member. Returning permits one disruption, and {@link Waiting} defers this member. The
 * guard may prepare the disruption, for example by moving the leadership. It is called again after a crash, so it must
 * be idempotent. It may take a {@link Disruption}, {@link Now}, {@link Events} and the results of other methods.
 *
 * <p>A pod of a StatefulSet is outdated if its revision is not the latest. Such a StatefulSet gets the strategy {@code
 * OnDelete}, its {@code podManagementPolicy} defaults to {@code Parallel}, and its {@code replicas} change by one at a
 * time. A returned Pod is outdated if its desired {@code spec} has changed; its labels and annotations change in place.
 * Ready pods are evicted, so they respect a PodDisruptionBudget. Adding a guard to an existing operator restarts
 * nothing.
 *
 * <p>If the members are workloads, one is outdated if its desired {@code spec} has changed, except for more {@code
 * replicas}. It is restarted by an update, which ignores any PodDisruptionBudget.
 *
 * <p>The members are recorded in the annotation {@code <operator>/member-state}. If it is lost, it is rebuilt from the
 * live members. A request such as {@code davit.io/restart} acts once, however often a manifest applies it. One that a
 * new or restored resource brings along is ignored.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface BeforeDisruption {

    /**
     * The {@link Desired} method whose Pods, StatefulSets, Deployments or DaemonSets are the members. If it returns
     * StatefulSets and the guard takes a {@code Pod}, their pods are.
     */
    String value();

    /** The time after which a call is interrupted and counts as failed. Throw {@link Waiting} during longer work. */
    String timeout() default "30s";
}
