package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.ProxyType;
import org.springframework.context.annotation.Proxyable;
import org.springframework.stereotype.Component;

/**
 * Marks a Spring bean as a controller. Its annotated methods declare the desired state for one kind of resource, which
 * is the type of their first parameter.
 *
 * <p>The methods must depend only on their arguments. They may be called again at any time and concurrently, so fields
 * should hold beans, not state.
 *
 * <p>Parameters of the types {@link Now}, {@link Events}, {@link Progress}, {@link TaskContext}, {@link HomeCluster},
 * {@link ExternalIdentity}, {@link Admission}, {@link Disruption} and {@link Problems} are resolved by type. The second
 * parameter of a {@link BeforeDisruption} or {@link Join} method is the member. Any other parameter after the resource receives the
 * result of the method with the same name.
 *
 * <pre>{@code
 * @Operator
 * class WebPages {
 *     @Desired ConfigMap html(WebPage page) {
 *         return new ConfigMapBuilder().addToData("index.html", page.getSpec().html()).build();
 *     }
 * }
 * }</pre>
 */
@Documented
@Component
@Proxyable(ProxyType.TARGET_CLASS)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Operator {

    /**
     * The operator's name, used for its field manager, its finalizer, and the prefix of its labels and annotations.
     * Defaults to the resource's {@code <plural>.<group>}, and is required if the resource is not a custom resource. It
     * must not change once objects exist.
     */
    String name() default "";

    /**
     * A label selector such as {@code example.com/share=yes}. Only matching resources are reconciled.
     *
     * <p>A custom resource that stops matching keeps its objects, its state and its finalizer, and reports the reason
     * {@code NotManaged} until it matches again or is deleted. A resource of a built-in kind is cleaned up instead.
     *
     * <p>An installation adds its selector to the annotation {@code <operator>/managed-by-selector} of each resource
     * that matches. It acts on a resource that stops matching only if the annotation has its selector, and no other
     * selector that still matches.
     */
    String selector() default "";

    /**
     * Whether a resource that stops matching the selector is released: its objects remain, and its finalizer is
     * removed, so that no {@link Cleanup} method runs even if it is deleted. This always holds with {@code
     * formerFieldManagers} or {@code formerFinalizers}, because the former implementation may manage such a resource.
     */
    boolean releaseUnselected() default false;

    /**
     * Kinds that an earlier release of this operator created and this one does not. Their leftover objects are deleted,
     * even those that hold data.
     */
    Class<?>[] retired() default {};

    /**
     * The names of {@link External} and {@link Task} methods that another release has and this one does not. Their records
     * then block nothing. Only a {@link Cleanup} method without a name can still undo their work.
     */
    String[] retiredMethods() default {};

    /**
     * Whether a deleted resource's objects are deleted in reverse dependency order, after the {@link Cleanup} method.
     * The objects of a method are then deleted only when those of all methods that take it are gone, with their pods.
     */
    boolean orderedTeardown() default false;

    /**
     * Whether the status gets {@code observedGeneration} and the conditions {@code Ready}, {@code Reconciling} and {@code
     * Stalled}. Turn this off to keep a status that is already published. It then has only what the {@link Reported}
     * methods return, and those can take the {@link Problems}. Failures are recorded as Warning Events, and waits as
     * Normal ones. Such an operator cannot have a {@link Task}.
     */
    boolean standardConditions() default true;

    /**
     * The field managers of the implementation that this operator replaces, such as {@code greetingreconciler}. The
     * operator takes over their fields in the status of its resources and in the objects that it adopts, and removes
     * those that it does not set. {@code kubectl get --show-managed-fields -o yaml} shows the names.
     *
     * <p>This grants {@code patch} on the resource and {@code delete} on kinds with {@code keep = true}, and adds a
     * read to each status write, so remove it after the migration. An object with further owners is adopted only if the
     * method returns references to them too, and none of them is its controller.
     */
    String[] formerFieldManagers() default {};

    /**
     * The finalizers of the implementation that this operator replaces. The operator treats them as its own: when a
     * resource is deleted, it runs the {@link Cleanup} method, if any, and removes them.
     */
    String[] formerFinalizers() default {};
}
