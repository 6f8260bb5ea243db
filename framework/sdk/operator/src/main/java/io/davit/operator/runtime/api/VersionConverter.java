package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Converts a resource that the runtime has stored for itself, and that the API server therefore does not convert. */
@FunctionalInterface
public interface VersionConverter {
    VersionConverter NONE = (resource, target) -> Optional.empty();

    /** Returns nothing if no conversion leads to the version of the class. */
    Optional<ObjectNode> tryConvert(ObjectNode resource, Class<?> target);
}
