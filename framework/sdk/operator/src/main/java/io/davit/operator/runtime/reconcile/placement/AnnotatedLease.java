package io.davit.operator.runtime.reconcile.placement;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Optional;

/** A Lease whose annotations are a record that several processes update. RBAC can limit every request to its name. */
record AnnotatedLease(ApiClient api, String namespace, String name) {

    private static final Kind<Lease> KIND = Kind.of(Lease.class);
    private static final String FIELD_MANAGER = "davit";

    Optional<Lease> read() {
        return api.get(KIND, namespace, name);
    }

    /** Creates the Lease without annotations, or returns the one that exists. */
    Lease create() {
        ObjectNode lease = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", KIND.apiVersion())
                .put("kind", KIND.name());
        lease.putObject("metadata").put("namespace", namespace).put("name", name);
        return api.apply(KIND, lease, FIELD_MANAGER, ApiClient.Mode.WRITE);
    }

    /** Adds annotations to exactly this version, and returns false if there is a later one. */
    boolean tryAnnotate(Lease lease, Map<String, String> annotations) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", lease.getMetadata().getResourceVersion())
                .set("annotations", api.valueTree(annotations));
        try {
            api.merge(KIND, lease.getMetadata(), patch, FIELD_MANAGER);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == 409) {
                return false;
            }
            throw e;
        }
    }
}
