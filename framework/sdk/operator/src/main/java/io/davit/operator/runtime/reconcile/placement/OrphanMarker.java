package io.davit.operator.runtime.reconcile.placement;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Objects;
import java.util.Optional;

/**
 * An empty ControllerRevision that a resource owns, and that stands for its objects in targets. The garbage collector
 * removes the finalizer {@code orphan} as soon as it has orphaned the dependents, so only a dependent shows afterwards that
 * the resource was deleted with {@code --cascade=orphan}. An orphaned marker stays, like the objects for which it stands.
 */
public record OrphanMarker(ApiClient api, OwnershipMetadata ownership) {

    private static final Kind<ControllerRevision> KIND = Kind.of(ControllerRevision.class);

    public void createIfMissing(HasMetadata resource) {
        if (find(resource).isPresent()) {
            return;
        }
        ObjectNode marker = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", KIND.apiVersion())
                .put("kind", KIND.name())
                .put("revision", 1);
        marker.putObject("data");
        // Blocking the owner's deletion would need another permission.
        marker.putObject("metadata")
                .put("name", nameOf(resource))
                .putArray("ownerReferences")
                .add(ownership.ownerReferenceTo(resource).put("blockOwnerDeletion", false));
        try {
            api.sendIgnoringResponse("POST", KIND.path(namespaceOf(resource)), "application/json", marker);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409) {
                throw e;
            }
        }
    }

    /** Returns whether the resource's deletion keeps its dependents. */
    boolean isOrphaning(HasMetadata resource) {
        return resource.isMarkedForDeletion()
                && (resource.hasFinalizer("orphan")
                        || find(resource)
                                .filter(marker -> !marker.hasOwnerReferenceFor(resource))
                                .isPresent());
    }

    private Optional<ControllerRevision> find(HasMetadata resource) {
        return api.get(KIND, namespaceOf(resource), nameOf(resource));
    }

    /** A restore may drop owner references, so a restored resource must not find the marker of its original. */
    private static String nameOf(HasMetadata resource) {
        return "target-objects-" + resource.getMetadata().getUid();
    }

    private String namespaceOf(HasMetadata resource) {
        return Objects.requireNonNullElseGet(resource.getMetadata().getNamespace(), api::namespace);
    }
}
