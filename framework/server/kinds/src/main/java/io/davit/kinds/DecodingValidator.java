package io.davit.kinds;

import tools.jackson.databind.node.ObjectNode;

/** Implemented by strategies whose request bodies can fail to decode even though all fields have the right types. */
public interface DecodingValidator {

    /** Returns the reason why the body cannot be decoded; empty if it can. */
    String findDecodingError(ObjectNode body);
}
