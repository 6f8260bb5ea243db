package io.davit.apiserver.negotiation;

/**
 * The transformation that is applied to an object before it is sent. {@code version} is {@code v1} or {@code v1beta1}
 * of {@code meta.k8s.io}.
 */
public sealed interface Transform {

    Transform NONE = new None();

    /** No transformation. */
    record None() implements Transform {}

    /** A {@code Table}, as kubectl prints it. */
    record Table(String version) implements Transform {}

    /** A {@code PartialObjectMetadata}. */
    record Metadata(String version) implements Transform {}

    /** A {@code PartialObjectMetadataList}. */
    record MetadataList(String version) implements Transform {}
}
