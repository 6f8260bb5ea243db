package io.davit.kinds;

import tools.jackson.databind.node.ObjectNode;

/** For strategies of kinds of which some fields are stored only by the first update: until then, upstream fills them in whenever it reads. */
public interface CompletedByUpdate {

    /** Whether the first update of this new object is written even when it changes nothing. */
    boolean isCompletedByFirstUpdate(ObjectNode created);
}
