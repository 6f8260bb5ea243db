package io.davit.operator.josdk;

import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;

/**
 * A bean that changes java-operator-sdk's settings for single {@code Reconciler} beans. It is called for each of them,
 * possibly more than once, and overrides their annotations and {@code davit.operator.retry}. If {@code
 * davit.operator.namespaces} is set, it has the last word on the namespaces, because the permissions follow it.
 */
@FunctionalInterface
public interface ControllerConfigurationCustomizer {

    /** @param reconciler the bean, without any AOP proxy */
    void customize(Reconciler<?> reconciler, ControllerConfigurationOverrider<?> settings);
}
