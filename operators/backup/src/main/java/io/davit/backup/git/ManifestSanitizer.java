package io.davit.backup.git;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reduces an object to a manifest by removing the volatile fields that the cluster adds. */
final class ManifestSanitizer {

    private static final List<String> VOLATILE_ANNOTATIONS = List.of(
            "deployment.kubernetes.io/revision",
            "deprecated.daemonset.template.generation",
            "kubectl.kubernetes.io/last-applied-configuration");
    private static final Set<String> EXCLUDED_RESOURCES = Set.of("secrets", "events", "endpoints", "pods");

    private ManifestSanitizer() {}

    /** Returns the manifest; empty for Secrets and for objects that controllers derive from other objects. */
    static Optional<ObjectNode> sanitize(ObjectPath path, ObjectNode object) {
        boolean hasController = object.path("metadata")
                .path("ownerReferences")
                .valueStream()
                .anyMatch(owner -> owner.path("controller").asBoolean());
        if (hasController || EXCLUDED_RESOURCES.contains(path.resource())) {
            return Optional.empty();
        }
        ObjectNode manifest = ObjectJson.withoutServerMetadata(object);
        manifest.remove("status");
        if (manifest.get("metadata") instanceof ObjectNode metadata) {
            if (metadata.get("annotations") instanceof ObjectNode annotations) {
                annotations.remove(VOLATILE_ANNOTATIONS);
                if (annotations.isEmpty()) {
                    metadata.remove("annotations");
                }
            }
        }
        return Optional.of(manifest);
    }
}
