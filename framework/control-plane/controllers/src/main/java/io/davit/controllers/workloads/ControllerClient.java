package io.davit.controllers.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Controller.Reconciler;
import io.davit.operator.controller.Controller.Result;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;

/**
 * Writes objects as kube-controller-manager. Updates use optimistic locking: on a conflict the server responds with
 * 409, and {@link #requeueOnConflict} requeues the key.
 */
public final class ControllerClient {

    private static final String FIELD_MANAGER = "kube-controller-manager";
    private static final String FIELD_MANAGER_QUERY = "?fieldManager=" + FIELD_MANAGER;
    private static final String APPLICATION_JSON = "application/json";
    private static final Duration CONFLICT_RETRY_DELAY = Duration.ofMillis(50);

    private final ClusterClient api;

    public ControllerClient(ClusterClient api) {
        this.api = api;
    }

    /**
     * Wraps a reconcile function to requeue a key whose object was modified or deleted concurrently, and to ignore one
     * whose namespace is terminating.
     */
    public static Reconciler requeueOnConflict(Reconciler reconcile) {
        return key -> {
            try {
                return reconcile.reconcile(key);
            } catch (KubernetesClientException e) {
                if (isNamespaceTerminating(e)) {
                    return Result.done();
                }
                if (e.getCode() == 409 || e.getCode() == 404) {
                    return Result.requeueAfter(CONFLICT_RETRY_DELAY);
                }
                throw e;
            }
        };
    }

    /**
     * Returns whether the error is {@code AlreadyExists}. Any other conflict is transient, and the create can be
     * retried.
     */
    public static boolean isAlreadyExists(KubernetesClientException e) {
        return e.getStatus() != null && "AlreadyExists".equals(e.getStatus().getReason());
    }

    /** Returns whether the request failed because the namespace is terminating. */
    public static boolean isNamespaceTerminating(KubernetesClientException e) {
        return e.getStatus() != null
                && e.getStatus().getDetails() != null
                && e.getStatus().getDetails().getCauses().stream()
                        .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
    }

    public <T extends HasMetadata> T create(T object) {
        Kind<T> kind = Kind.of(object);
        String placeholderPath = kind.path(object.getMetadata().getNamespace(), "-");
        return send("POST", placeholderPath.substring(0, placeholderPath.length() - 2), object);
    }

    public <T extends HasMetadata> T replace(T object) {
        return send("PUT", path(object), object);
    }

    /** Updates the status, together with the annotations. */
    public <T extends HasMetadata> T replaceStatus(T object) {
        return send("PUT", path(object) + "/status", object);
    }

    private <T extends HasMetadata> T send(String method, String path, T object) {
        return api.send(
                method,
                path + FIELD_MANAGER_QUERY,
                APPLICATION_JSON,
                object,
                Kind.of(object).type());
    }

    /** Patches the object's metadata if its UID still matches. */
    public <T extends HasMetadata> T patchMetadata(T object, ObjectNode metadata) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        metadata.put("uid", object.getMetadata().getUid());
        patch.set("metadata", metadata);
        return api.merge(Kind.of(object).type(), object.getMetadata(), patch, FIELD_MANAGER);
    }

    /** Deletes the object if its UID still matches. Returns false if it was already deleted. */
    public boolean delete(HasMetadata object) {
        return delete(object, "Background");
    }

    /**
     * @param propagation the propagation policy: {@code Background}, {@code Foreground} or {@code Orphan}
     */
    public boolean delete(HasMetadata object, String propagation) {
        return sendDelete(object, propagation).isPresent();
    }

    /**
     * Deletes the object and returns the response, which is the object while it is still terminating; empty if it was
     * already deleted.
     */
    Optional<JsonNode> sendDelete(HasMetadata object, String propagation) {
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy(propagation);
        options.setPreconditions(new Preconditions(null, object.getMetadata().getUid()));
        try {
            return Optional.of(api.send("DELETE", path(object), APPLICATION_JSON, options, JsonNode.class));
        } catch (KubernetesClientException e) {
            if (api.isGone(object, e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static String path(HasMetadata object) {
        ObjectMeta meta = object.getMetadata();
        return Kind.of(object).path(meta.getNamespace(), meta.getName());
    }
}
