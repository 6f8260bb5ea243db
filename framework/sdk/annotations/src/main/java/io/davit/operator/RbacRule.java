package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What a class needs beyond the rights that its annotated methods tell: for beans that use a client, and for reconcilers of
 * java-operator-sdk.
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

    /** Names of the only objects concerned; by default all. Requests that list, watch or create have no name. */
    String[] resourceNames() default {};

    /** The right holds in all namespaces, also where the operator watches only some. Always so for resources without a namespace. */
    boolean allNamespaces() default false;

    /** Several rules on one class. */
    @Documented
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface List {
        RbacRule[] value();
    }
}
