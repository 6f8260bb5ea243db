package io.davit.registry.resource;

import tools.jackson.databind.node.ObjectNode;

/** Decodes and encodes JSON trees of one kind, mainly the results of patches. */
public interface TreeCodec {

    /**
     * Decodes a tree without modifying it: checks types, normalizes values, and drops and reports unknown fields.
     *
     * @throws io.davit.model.error.ApiException a bad request, if the tree is not a valid object of the kind
     */
    Decoded decode(ObjectNode tree);

    /** Returns the object with its fields in API order, which differs from storage order. */
    ObjectNode inApiFieldOrder(ObjectNode object);

    /**
     * Coerces the result of a strategic merge patch to the kind's types where possible: whole floats become integers,
     * and integers that overflow are truncated.
     *
     * @return why the result is not a valid object of the kind; empty if it is
     */
    default String coerceOrDescribeError(ObjectNode patched) {
        return "";
    }

    /**
     * Returns whether a tree without an apiVersion is treated as having only unknown fields, rather than as invalid.
     */
    default boolean requiresApiVersion() {
        return true;
    }
}
