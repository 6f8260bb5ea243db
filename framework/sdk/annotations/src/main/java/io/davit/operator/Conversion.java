package io.davit.operator;

import io.fabric8.kubernetes.client.CustomResource;

/**
 * A bean that converts between the storage version of a custom resource and another served version. With {@code
 * davit-webhook} on the class path, it serves as the CRD's conversion webhook. The framework copies metadata and
 * conditions.
 *
 * <p>Prefer a {@link FieldConversion}, unless a field depends on several others. If a method throws, as it may for the
 * partial objects of a server-side apply, the fields that both versions share are copied, and the others are preserved in
 * annotations. A resource that is stored that way stalls until it is corrected.
 */
public interface Conversion<S extends CustomResource<?, ?>, O extends CustomResource<?, ?>> {

    O fromStored(S stored);

    S toStored(O other);
}
