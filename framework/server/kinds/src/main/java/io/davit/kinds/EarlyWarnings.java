package io.davit.kinds;

import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** For strategies that warn of a new object even when it is refused. */
public interface EarlyWarnings {

    /** Texts for {@code Warning} headers; called before the object is prepared. */
    void warnEarly(ObjectNode object, Consumer<String> warn);
}
