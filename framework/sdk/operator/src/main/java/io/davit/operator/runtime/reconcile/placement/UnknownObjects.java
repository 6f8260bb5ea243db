package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.TargetOwnershipMetadata;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the objects in a target that name a resource which this installation does not have. They may belong to another
 * installation, or to a resource that has yet to be restored, so nothing deletes them.
 */
final class UnknownObjects {

    private static final Logger LOG = LoggerFactory.getLogger(UnknownObjects.class);

    private final String targetName;
    private final Map<Key, Set<String>> objectsByResource = new ConcurrentHashMap<>();

    UnknownObjects(String targetName) {
        this.targetName = targetName;
    }

    /** @param objects all objects that name the resource without proof; those that were kept on purpose are ignored */
    void update(Key resource, TargetOwnershipMetadata metadata, List<? extends HasMetadata> objects) {
        Set<String> before = objectsByResource.getOrDefault(resource, Set.of());
        Set<String> after = new HashSet<>();
        for (HasMetadata object : objects) {
            if (!object.isMarkedForDeletion() && !metadata.isRetained(object, null)) {
                String name = Kind.describe(object);
                after.add(name);
                if (!before.contains(name)) {
                    LOG.warn(
                            "{} in the target {} is left as it is, because it was created for an unknown resource: {}",
                            name,
                            targetName,
                            metadata.describeCreator(object));
                }
            }
        }
        objectsByResource.compute(resource, (any, old) -> after.isEmpty() ? null : after);
    }

    int count() {
        return objectsByResource.values().stream().mapToInt(Set::size).sum();
    }
}
