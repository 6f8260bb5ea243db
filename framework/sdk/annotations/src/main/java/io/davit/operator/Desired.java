package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that returns the desired state of a dependent object, as the object itself, an {@code Optional} or a
 * {@code List}.
 *
 * <p>The object's name, namespace and owner reference default to those derived from the resource. It is written with
 * server-side apply if it differs from the live object. Objects that an empty {@code Optional} or a shorter {@code
 * List} no longer includes are deleted. Throwing an exception or returning {@code null} deletes nothing.
 *
 * <p>A kind of another API group may be missing from the cluster. Only the resources that want such an object wait for
 * its CRD, and with {@code awaited = false} none does. The message of {@code Ready} then names the missing kind.
 *
 * <p>Objects are not pruned while one of the method's {@code Optional} arguments is empty because another method failed
 * or waits. A PVC is not pruned while one of the resource's pods or workloads names it. A ConfigMap, Secret or service
 * account is not pruned while a pod or workload that names it has a guard, or a method that fails or waits.
 *
 * <p>If the API server rejects an object, a method that takes it and returns Pods still creates its missing ones, from
 * the live object. In an operator with an {@link Observed} method or a guard, this holds for every kind except Jobs.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Desired {

    /**
     * The component name of the object, required if several methods return the same kind. It is used as a suffix of the
     * object's name and as a label value, so renaming the method does not affect the object.
     */
    String value() default "";

    /**
     * The kinds of the objects, required if the method returns {@code HasMetadata} or {@code GenericKubernetesResource},
     * such as a rendered {@link Template}. The watches and the RBAC rules are derived from them.
     */
    Class<? extends HasMetadata>[] kinds() default {};

    /**
     * Whether the method returns only some fields of objects that others manage, which it takes from a {@link Related}
     * method. Only these fields are applied. The objects are never created, labeled or deleted, and they keep the last
     * values when they are no longer returned.
     *
     * <p>Each resource has its own field manager, so several resources can own different fields of one object.
     */
    boolean partial() default false;

    /**
     * Whether a Job runs once per pod template. It is ready only when it is complete. A change that would replace or
     * prune the Job waits until it has completed or failed, or someone deletes it. It does not wait for a Job that is
     * stuck before the start of its first container, as with an image that cannot be pulled.
     */
    boolean once() default false;

    /**
     * The name of the {@link TargetCluster} method that selects the cluster of the objects. By default, they are in the
     * cluster of the resource.
     */
    String in() default "";

    /** Whether the objects may be in namespaces other than the resource's. */
    boolean anyNamespace() default false;

    /**
     * Whether to retain the objects when they are no longer desired or the resource is deleted. The setting is recorded
     * on each object, so later releases of the operator honor it too.
     */
    boolean keep() default false;

    /** Whether the resource's {@code Ready} condition waits for these objects to be ready. */
    boolean awaited() default true;

    /**
     * Whether to delete and recreate an object if a change affects an immutable field and the replacement passes a dry
     * run. A PVC is never recreated, and neither is a StatefulSet whose deletion would delete its PVCs.
     *
     * <p>The old object still exists during the dry run, so an exhausted quota or a fixed node port prevents the
     * recreation. A Pod with {@code restartPolicy: Always} is also recreated when the kubelet has evicted it.
     */
    boolean recreate() default false;

    /** What happens to the dependents of an object that is recreated, such as its pods. */
    Cascade cascade() default Cascade.AUTO;

    /** The propagation policy of the deletion that precedes a recreation, as in {@code kubectl delete --cascade}. */
    enum Cascade {
        /** {@link #ORPHAN} for a StatefulSet whose selector and service name stay the same, otherwise {@link #BACKGROUND}. */
        AUTO,
        /** Dependents keep running, and the replacement adopts those that match its selector. */
        ORPHAN,
        /** Dependents are deleted. */
        BACKGROUND,
        /** Dependents are deleted, and the replacement is created after they are gone. */
        FOREGROUND
    }
}
