package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares RBAC permissions that a class needs in addition to those derived from its annotated methods. Use it for
 * beans that call a client directly and for java-operator-sdk reconcilers. The counterpart of {@code
 * +kubebuilder:rbac}.
 */
@Documented
@Repeatable(RbacRule.List.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RbacRule {

    /** API groups; {@code ""} is the core group. */
    String[] apiGroups() default "";

    /** Resources and subresources, such as {@code pods} or {@code pods/log}. */
    String[] resources();

    String[] verbs();

    /**
     * Restricts the rule to objects with these names. By default it applies to all objects. List, watch and create
     * requests carry no name.
     */
    String[] resourceNames() default {};

    /**
     * Whether the permission applies in all namespaces, even if the operator watches only some. Always the case for
     * cluster-scoped resources.
     */
    boolean allNamespaces() default false;

    /**
     * Whether the permission applies in the targets instead of the resources' cluster, for a bean that reads there with {@code
     * TargetClients}. It can only have the verbs get, list and watch, for namespaced resources.
     */
    boolean inTargets() default false;

    /** The container annotation for repeated rules. */
    @Documented
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface List {
        RbacRule[] value();
    }
}
