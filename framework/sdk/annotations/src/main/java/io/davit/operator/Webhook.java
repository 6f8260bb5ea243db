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
 * Marks a Spring bean whose {@link Check} and {@link Defaults} methods are admission webhooks, typically for kinds that
 * the application does not own. The methods of an {@link Operator} are registered as webhooks without this annotation.
 *
 * <pre>{@code
 * @Webhook(name = "image-policy")
 * class ImagePolicy {
 *     @Check void tagged(Pod pod) { … }
 * }
 * }</pre>
 *
 * <p>Objects in {@code kube-system}, {@code kube-node-lease} and the application's own namespace are exempt, so that a
 * cluster can always
 * start.
 */
@Documented
@Component
@Proxyable(ProxyType.TARGET_CLASS)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Webhook {

    /** The first segment of the webhook's name, which users see when it denies a request. */
    String name();

    /** How the API server handles a request when it cannot call the webhook. */
    FailurePolicy failurePolicy() default FailurePolicy.Ignore;

    /**
     * The requests for which the methods are called. For {@code DELETE}, a check receives the stored object, and no
     * defaults are applied.
     */
    Admission.Operation[] operations() default {Admission.Operation.CREATE, Admission.Operation.UPDATE};

    /** A label selector, such as {@code tier=database}, that the object must match before or after the request. */
    String objectSelector() default "";

    /** A label selector that the object's namespace must match, in addition to the application's own restrictions. */
    String namespaceSelector() default "";

    /** The {@code failurePolicy} of a Kubernetes webhook configuration. */
    enum FailurePolicy {
        /** The request is admitted. */
        Ignore,
        /** The request is rejected, also while the application is stopped, until it is uninstalled. */
        Fail
    }
}
