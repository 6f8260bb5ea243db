package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Completes a method's result with its name, namespace, labels, annotations and owner reference. */
final class ManifestWriter {

    private static final List<String> SERVER_SET_FIELDS = List.of(
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "selfLink",
            "managedFields");

    private final ApiClient api;
    private final OwnershipMetadata ownershipMetadata;

    ManifestWriter(ApiClient api, OwnershipMetadata ownershipMetadata) {
        this.api = api;
        this.ownershipMetadata = ownershipMetadata;
    }

    /**
     * @param existing the live object, if it exists
     * @param methodName the method's name for messages, such as {@code WebPages.html}
     */
    Manifest buildManifest(
            HasMetadata object,
            Key key,
            HasMetadata resource,
            ComponentSettings settings,
            @Nullable HasMetadata existing,
            String methodName) {
        Kind<?> kind = Kind.of(object);
        ObjectNode tree = api.tree(object).put("apiVersion", kind.apiVersion()).put("kind", kind.name());
        tree.remove("status");
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.remove(SERVER_SET_FIELDS);
        metadata.put("name", key.name());
        if (kind.namespaced()) {
            metadata.put("namespace", requireNamespace(key, resource, settings, methodName, kind));
        } else {
            metadata.remove("namespace");
        }
        ownershipMetadata.location().requireAllowed(key);
        ownershipMetadata.desiredLabels(resource, settings).forEach(metadata.withObjectProperty("labels")::put);
        applyAnnotations(metadata, ownershipMetadata.desiredAnnotations(key, resource, settings, existing));
        if (settings.isOwned()) {
            metadata.set("ownerReferences", withController(metadata.path("ownerReferences"), resource));
        } else if (ownershipMetadata.location() instanceof Location.InTarget
                && metadata.get("ownerReferences") instanceof ArrayNode owners) {
            // The target's garbage collector would not find the resource, and delete the object.
            owners.removeIf(owner -> ownershipMetadata.refersTo(owner, resource));
            if (owners.isEmpty()) {
                metadata.remove("ownerReferences");
            }
        } else if (settings.keep() && metadata.get("ownerReferences") instanceof ArrayNode owners) {
            // An edited copy of the previous result may still have it.
            owners.removeIf(owner -> owner.path("controller").asBoolean()
                    && owner.path("uid").asText().equals(resource.getMetadata().getUid()));
            if (owners.isEmpty()) {
                metadata.remove("ownerReferences");
            }
        }

        encodeStringData(tree);
        return Manifest.of(tree);
    }

    /** Makes the resource the controller, of which an object can have only one, and keeps the other returned owners. */
    private ArrayNode withController(JsonNode returnedOwners, HasMetadata resource) {
        ArrayNode owners = JsonNodeFactory.instance.arrayNode();
        ObjectNode controller = ownershipMetadata.ownerReferenceTo(resource);
        boolean hasController = false;
        for (JsonNode owner : returnedOwners) {
            if (ownershipMetadata.refersTo(owner, resource)) {
                if (!hasController) {
                    owners.add(controller);
                }
                hasController = true;
            } else if (owner instanceof ObjectNode other) {
                owners.add(other.path("controller").asBoolean() ? other.without("controller") : other);
            }
        }
        return hasController ? owners : owners.insert(0, controller);
    }

    private String requireNamespace(
            Key key, HasMetadata resource, ComponentSettings settings, String methodName, Kind<?> kind) {
        String resourceNamespace = ownershipMetadata.location().namespaceOf(Key.of(resource));
        String namespace = key.namespace();
        if (namespace == null) {
            throw new InvalidResultException("%s: %s has no namespace; set one, because the resource is cluster-scoped"
                    .formatted(methodName, kind.name()));
        }
        if (resourceNamespace != null && !namespace.equals(resourceNamespace) && !settings.anyNamespace()) {
            throw new InvalidResultException(
                    "%s: %s is in another namespace; set anyNamespace = true if that is intended"
                            .formatted(methodName, kind.describe(namespace, key.name())));
        }
        return namespace;
    }

    private static void applyAnnotations(ObjectNode metadata, Map<String, @Nullable String> desiredAnnotations) {
        ObjectNode annotations = metadata.withObjectProperty("annotations");
        desiredAnnotations.forEach((name, value) -> {
            if (value == null) {
                annotations.remove(name);
            } else {
                annotations.put(name, value);
            }
        });
        if (annotations.isEmpty()) {
            metadata.remove("annotations");
        }
    }

    /**
     * Moves {@code stringData} to {@code data} as the API server does. Otherwise the desired and live objects would
     * always differ.
     */
    static void encodeStringData(ObjectNode tree) {
        if (tree.remove("stringData") instanceof ObjectNode stringData) {
            ObjectNode data = tree.withObjectProperty("data");
            stringData
                    .properties()
                    .forEach(entry -> data.put(
                            entry.getKey(),
                            Base64.getEncoder()
                                    .encodeToString(entry.getValue().asText().getBytes(StandardCharsets.UTF_8))));
        }
    }
}
