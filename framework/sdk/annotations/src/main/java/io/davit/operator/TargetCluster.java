package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that returns the name of a target: another cluster, which the administrator has configured under {@code
 * davit.operator.targets}. {@link Desired} and {@link Related} methods place their objects there by naming this method in
 * their attribute {@code in}.
 *
 * <p>The method returns a {@code String}, and otherwise follows the rules of a {@link Derived} method. The target is
 * recorded on the resource before the first write. If the method returns another one later, the resource stalls until a
 * user confirms the move.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface TargetCluster {

    /** The kinds that earlier releases created in the target and this one does not, so that their objects are deleted. */
    Class<? extends HasMetadata>[] retired() default {};
}
