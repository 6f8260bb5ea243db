package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.stereotype.Component;

/**
 * A Spring bean whose {@link Check} and {@link Defaults} methods the API server asks about writes, mostly of others' kinds. Those of an
 * {@link Operator} need no such bean: they are asked as they stand. But writes of its kind are admitted while nobody answers; a rule that must hold
 * even then belongs here, with {@code failurePolicy = Fail}.
 *
 * <pre>{@code
 * @Webhook(name = "image-policy")
 * class ImagePolicy {
 *     @Check void tagged(Pod pod) { … }
 * }
 * }</pre>
 *
 * <p>The API server asks about objects outside {@code kube-system}, {@code kube-node-lease} and the application's own namespace, so that a cluster
 * can always start.
 */
@Documented
@Component
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Webhook {

    /** The first word of the webhook's name, which users see when it refuses something. */
    String name();

    /** What becomes of a write while the API server cannot ask. */
    FailurePolicy failurePolicy() default FailurePolicy.Ignore;

    /** As in the configurations of Kubernetes. */
    enum FailurePolicy {
        /** It is admitted. */
        Ignore,
        /** It is refused. */
        Fail
    }
}
