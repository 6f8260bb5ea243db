package io.davit.operator.josdk;

import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;

/**
 * A bean that changes java-operator-sdk's settings for all {@code Reconciler} beans. It is called after the {@code
 * davit.operator} properties have been applied, and may be called more than once.
 *
 * <p>The application does not start if it sets the client, closes it on stop, or sets leader election or the
 * reconciliation executor, because Davit controls these.
 */
@FunctionalInterface
public interface ConfigurationServiceCustomizer {

    void customize(ConfigurationServiceOverrider settings);
}
