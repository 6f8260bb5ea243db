package io.davit.locations.retention;

import io.davit.operator.Stalled;
import java.util.List;

/** The clusters that have taken over the runs of a cluster, and so let them expire. */
public record Successors(String cluster, List<String> ids) {

    public static final Successors NONE = new Successors("", List.of());

    /** @throws Stalled if there is one */
    public void requireNone() {
        if (!ids.isEmpty()) {
            throw new Stalled(
                    "TakenOver",
                    ("The clusters %1$s have taken over this cluster's runs and let them expire, including new ones."
                                    + " Use another location, or remove %2$s from spec.takeover there. If they no longer"
                                    + " exist, set spec.takeover to {by: %2$s, from: %1$s}; if it has that value, remove it first")
                            .formatted(ids, cluster));
        }
    }
}
