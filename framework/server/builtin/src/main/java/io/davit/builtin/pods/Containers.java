package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import java.util.ArrayList;
import java.util.List;

/** Accessors for all types of containers in a pod spec. */
final class Containers {

    private Containers() {}

    /** Returns the init, regular and ephemeral containers, in the order in which they are validated. */
    static List<Field> all(Field spec) {
        List<Field> all = new ArrayList<>(spec.get("initContainers").items());
        all.addAll(spec.get("containers").items());
        all.addAll(spec.get("ephemeralContainers").items());
        return all;
    }

    /** Returns whether an init container is a sidecar, which keeps running. */
    static boolean isSidecar(Field initContainer) {
        return initContainer.get("restartPolicy").textEquals("Always");
    }
}
