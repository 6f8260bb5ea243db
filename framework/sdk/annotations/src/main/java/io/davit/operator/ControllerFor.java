package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the custom resource of a low-level controller, so that the generated chart and {@code @OperatorTest}
 * install its CRD, even if its class is in a library.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ControllerFor {

    /** The class of the custom resource. */
    Class<? extends HasMetadata> value();
}
