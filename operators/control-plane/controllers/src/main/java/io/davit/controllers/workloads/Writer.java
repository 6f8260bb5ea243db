package io.davit.controllers.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.controller.Controller.Next;
import io.davit.operator.runtime.controller.Controller.Reconcile;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;

/**
 * Writes as kube-controller-manager. An object is only replaced in the state that it was read in: else the server refuses with 409, and {@link
 * #retrying} looks again.
 */
public final class Writer {

    private static final String MANAGER = "kube-controller-manager";
    private static final String QUERY = "?fieldManager=" + MANAGER;
    private static final String JSON = "application/json";
    private static final Duration SOON = Duration.ofMillis(50);

    private final ApiClient api;

    public Writer(ApiClient api) {
        this.api = api;
    }

    /** The same, but a key whose object changed or went while it was looked at is looked at again, and one whose namespace is being deleted is left alone. */
    public static Reconcile retrying(Reconcile reconcile) {
        return key -> {
            try {
                return reconcile.reconcile(key);
            } catch (KubernetesClientException e) {
                if (isNamespaceEnding(e)) {
                    return Next.change();
                }
                if (e.getCode() == 409 || e.getCode() == 404) {
                    return Next.after(SOON);
                }
                throw e;
            }
        };
    }

    /** Whether an object of this name is there already: any other conflict passes, and the object can be created then. */
    public static boolean isTaken(KubernetesClientException e) {
        return e.getStatus() != null && "AlreadyExists".equals(e.getStatus().getReason());
    }

    /** Whether nothing can be created because the namespace is being deleted. */
    public static boolean isNamespaceEnding(KubernetesClientException e) {
        return e.getStatus() != null
                && e.getStatus().getDetails() != null
                && e.getStatus().getDetails().getCauses().stream()
                        .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
    }

    public <T extends HasMetadata> T create(T object) {
        Kind<T> kind = Kind.of(object);
        String one = kind.path(object.getMetadata().getNamespace(), "-");
        return send("POST", one.substring(0, one.length() - 2), object);
    }

    public <T extends HasMetadata> T replace(T object) {
        return send("PUT", path(object), object);
    }

    /** Replaces the status, and the annotations with it. */
    public <T extends HasMetadata> T replaceStatus(T object) {
        return send("PUT", path(object) + "/status", object);
    }

    private <T extends HasMetadata> T send(String method, String path, T object) {
        return api.observed(
                api.send(method, path + QUERY, JSON, object, Kind.of(object).type()), MANAGER);
    }

    /** Changes metadata of the object, if it is still the same one. */
    public <T extends HasMetadata> T patchMetadata(T object, ObjectNode metadata) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        metadata.put("uid", object.getMetadata().getUid());
        patch.set("metadata", metadata);
        return api.merge(Kind.of(object), object.getMetadata(), patch, MANAGER);
    }

    /** Deletes the object, if it is still the same one; false if it is gone already. */
    public boolean delete(HasMetadata object) {
        return delete(object, "Background");
    }

    /** @param propagation what happens to its dependents: {@code Background}, {@code Foreground} or {@code Orphan} */
    public boolean delete(HasMetadata object, String propagation) {
        return request(object, propagation).isPresent();
    }

    /** The same with the server's answer: the object, while something holds it; empty if it was gone already. */
    Optional<JsonNode> request(HasMetadata object, String propagation) {
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy(propagation);
        options.setPreconditions(new Preconditions(null, object.getMetadata().getUid()));
        try {
            return Optional.of(api.send("DELETE", path(object), JSON, options, JsonNode.class));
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
