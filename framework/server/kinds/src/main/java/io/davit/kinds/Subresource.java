package io.davit.kinds;

import io.davit.model.GroupVersionKind;
import java.util.Set;

/**
 * A subresource, such as {@code status} or {@code scale}.
 *
 * @param name the last segment of its URL path
 * @param kind the kind of its requests and responses, which may be in another group, such as {@code autoscaling/v1,
 *     Kind=Scale}
 * @param hasOwnGroupVersion whether discovery lists the kind's group and version, because they differ from the resource's
 * @param verbs the supported verbs
 */
public record Subresource(String name, GroupVersionKind kind, boolean hasOwnGroupVersion, Set<String> verbs) {

    public Subresource {
        verbs = Set.copyOf(verbs);
    }
}
