package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.stereotype.Component;

/**
 * A Spring bean whose annotated methods say what should exist for one resource: the type of their first parameter.
 *
 * <p>Methods are functions of what they are given. They may be called again at any time and in parallel, so fields hold beans, not state. A
 * parameter other than the resource and {@link Now} is named like the method that gives it.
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
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Operator {

    /**
     * The operator's name in the cluster: field manager, prefix of labels and annotations, finalizer. By default {@code <plural>.<group>}
     * of the resource. Required where the resource is not a custom resource. It cannot change once objects exist.
     */
    String name() default "";

    /** A label selector such as {@code example.com/share=yes}: only matching resources are reconciled. */
    String selector() default "";

    /** Kinds that an earlier release of this operator made and this one does not: what is left of them is deleted. */
    Class<?>[] retired() default {};
}
