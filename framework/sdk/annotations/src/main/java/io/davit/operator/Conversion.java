package io.davit.operator;

import io.fabric8.kubernetes.client.CustomResource;

/**
 * A bean that converts between the stored version of a custom resource and another served one. With {@code davit-webhook} the API server asks it.
 * Metadata and conditions are copied by the framework.
 *
 * <p>It must be able to convert whatever the schema admits: one object that it cannot convert keeps all of its kind from being listed.
 */
public interface Conversion<S extends CustomResource<?, ?>, O extends CustomResource<?, ?>> {

    O fromStored(S stored);

    S toStored(O other);
}
