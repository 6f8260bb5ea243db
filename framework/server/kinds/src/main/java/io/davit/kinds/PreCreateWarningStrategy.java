package io.davit.kinds;

import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** Implemented by strategies that send warnings about a new object even if it is rejected. */
public interface PreCreateWarningStrategy {

    /** Adds {@code Warning} headers. Called before the object is prepared for creation. */
    void warnBeforeCreate(ObjectNode object, Consumer<String> warn);
}
