package io.davit.registry.write;

import tools.jackson.databind.node.ObjectNode;

/**
 * A part of an object that is written, and admitted, as a kind of its own, such as a Deployment's replicas as a Scale.
 */
public interface SubresourceView {

    /** Extracts the subresource object. */
    ObjectNode extractFrom(ObjectNode served);

    /** Writes the subresource object back into its parent. */
    void mergeInto(ObjectNode served, ObjectNode part);
}
