package io.davit.admin.snapshot;

import io.davit.model.GroupResource;
import java.util.Comparator;

/**
 * Identifies an object by resource, namespace and name.
 *
 * @param namespace empty for a cluster-scoped object
 */
public record ObjectName(GroupResource resource, String namespace, String name) implements Comparable<ObjectName> {

    private static final Comparator<ObjectName> COMPARATOR = Comparator.comparing(
                    (ObjectName object) -> object.resource.toString())
            .thenComparing(ObjectName::namespace)
            .thenComparing(ObjectName::name);

    /** Returns whether the object's values must be redacted. */
    public boolean isSecret() {
        return resource.equals(new GroupResource("", "secrets"));
    }

    @Override
    public int compareTo(ObjectName other) {
        return COMPARATOR.compare(this, other);
    }

    /** Returns the name used in messages, such as {@code deployments.apps/shop/web}. */
    @Override
    public String toString() {
        return resource + "/" + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
