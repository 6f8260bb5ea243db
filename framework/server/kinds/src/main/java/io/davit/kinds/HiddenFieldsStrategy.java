package io.davit.kinds;

import tools.jackson.databind.node.ObjectNode;

/** Implemented by strategies whose kinds have fields that are stored but not returned to clients. */
public interface HiddenFieldsStrategy {

    /** Removes the fields that are hidden in the object's current state, and returns whether there were any. */
    boolean removeHiddenFields(ObjectNode object);
}
