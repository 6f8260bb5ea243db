package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.request.GetOptions;
import io.davit.apiserver.request.ListOptions;
import io.davit.apiserver.transform.ServedAndStoredObject;
import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.resource.ServedVersion;
import io.davit.storage.StoreException;
import java.time.Clock;
import java.util.List;
import reactor.core.publisher.Mono;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves ComponentStatuses, which are computed on request and never stored. The only component is the store, under the
 * name that clients expect.
 */
final class ComponentStatusEndpoint {

    static final GroupResource RESOURCE = new GroupResource("", "componentstatuses");

    private static final String ETCD_COMPONENT_NAME = "etcd-0";

    private final Registry registry;
    private final ResponseTransforms transforms;

    ComponentStatusEndpoint(Registry registry, Clock clock) {
        this.registry = registry;
        this.transforms = new ResponseTransforms(clock);
    }

    Mono<Void> get(ApiRequest request, ServedVersion servedVersion) {
        NegotiatedFormat format = request.negotiation().resourceFormat();
        GetOptions.parse(request.query());
        if (!request.info().name().equals(ETCD_COMPONENT_NAME)) {
            // Upstream names the kind here, not the resource.
            throw ApiException.notFound(
                    new GroupResource("", servedVersion.definition().singular()),
                    request.info().name());
        }
        return Responses.writeNegotiated(
                request,
                200,
                transforms.transformObject(request, servedVersion, Json.bytes(buildEtcdComponentStatus()), format),
                format);
    }

    Mono<Void> list(ApiRequest request, ServedVersion servedVersion) {
        NegotiatedFormat format = request.negotiation().resourceFormat();
        ListOptions.parse(request.query(), false);
        if (!(format.transform() instanceof Transform.None)) {
            ServedAndStoredObject only =
                    new ServedAndStoredObject(buildEtcdComponentStatus(), buildEtcdComponentStatus());
            ObjectNode table = transforms
                    .transformerFor(request, servedVersion, format.transform())
                    .transformList(Json.object(), List.of(only));
            return Responses.writeNegotiated(request, 200, table, format);
        }
        ObjectNode list =
                Json.object().put("kind", servedVersion.definition().listKind()).put("apiVersion", "v1");
        list.putObject("metadata");
        ArrayNode items = list.putArray("items");
        ObjectNode item = buildEtcdComponentStatus();
        item.remove("kind");
        item.remove("apiVersion");
        items.add(item);
        return Responses.writeNegotiated(request, 200, list, format);
    }

    private ObjectNode buildEtcdComponentStatus() {
        ObjectNode status = Json.object().put("kind", "ComponentStatus").put("apiVersion", "v1");
        status.putObject("metadata").put("name", ETCD_COMPONENT_NAME);
        ObjectNode condition = status.putArray("conditions").addObject().put("type", "Healthy");
        try {
            registry.store().revision();
            condition.put("status", "True").put("message", "ok");
        } catch (StoreException e) {
            condition.put("status", "False").put("error", String.valueOf(e.getMessage()));
        }
        return status;
    }
}
