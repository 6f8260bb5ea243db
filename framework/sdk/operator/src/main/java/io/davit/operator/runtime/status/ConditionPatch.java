package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;

/** Replaces a resource's conditions with a merge patch. Unlike server-side apply, it removes those that other managers own. */
public final class ConditionPatch {

    private ConditionPatch() {}

    /** @throws StaleObjectException if the resource has changed */
    public static <P extends HasMetadata> P replace(
            ApiClient api, Kind<P> kind, P resource, List<Condition> conditions, String manager) {
        ObjectNode status = JsonNodeFactory.instance.objectNode().set("conditions", api.valueTree(conditions));
        return merge(api, kind, resource, status, manager);
    }

    static <P extends HasMetadata> P merge(ApiClient api, Kind<P> kind, P resource, ObjectNode status, String manager) {
        ObjectMeta metadata = resource.getMetadata();
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("resourceVersion", metadata.getResourceVersion());
        patch.set("status", status);
        try {
            return api.mergeStatus(kind, metadata, patch, manager);
        } catch (KubernetesClientException e) {
            throw e.getCode() == 409 || e.getCode() == 404
                    ? new StaleObjectException(kind.describe(metadata.getNamespace(), metadata.getName()))
                    : e;
        }
    }
}
