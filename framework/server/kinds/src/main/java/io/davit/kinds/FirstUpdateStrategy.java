package io.davit.kinds;

import tools.jackson.databind.node.ObjectNode;

/**
 * Implemented by strategies whose kinds store some fields only on the first update. Until then, kube-apiserver fills
 * them in on every read.
 */
public interface FirstUpdateStrategy {

    /** Returns whether the first update of this new object is written even if it changes nothing. */
    boolean requiresWriteOnFirstUpdate(ObjectNode created);
}
