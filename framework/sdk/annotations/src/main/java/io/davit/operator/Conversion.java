package io.davit.operator;

import io.fabric8.kubernetes.client.CustomResource;

/**
 * A bean that converts between the storage version of a custom resource and another served version. With {@code
 * davit-webhook} on the class path, it serves as the CRD's conversion webhook. The framework copies metadata and
 * conditions.
 *
 * <p>It must handle every object that the schema accepts: a single failed conversion fails list requests for the whole
 * kind.
 */
public interface Conversion<S extends CustomResource<?, ?>, O extends CustomResource<?, ?>> {

    O fromStored(S stored);

    S toStored(O other);
}
