package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.transform.ServedAndStoredObject;
import io.davit.apiserver.transform.Transformer;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.json.Json;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds responses that cannot be served from the stored bytes, such as Tables, metadata and other encodings. */
final class ResponseTransforms {

    private final Clock clock;

    ResponseTransforms(Clock clock) {
        this.clock = clock;
    }

    /** Transforms an object that is in the served version. */
    JsonNode transformObject(ApiRequest request, ServedVersion servedVersion, byte[] json, NegotiatedFormat format) {
        if (format.transform() instanceof Transform.None) {
            return Json.parse(json);
        }
        ObjectNode rendered = Json.parseObject(json);
        // the printer columns of a custom resource belong to the requested version
        ObjectNode printed = servedVersion.definition().isCustomResource()
                ? rendered
                : servedVersion.codec().workingToStored(servedVersion.codec().servedToWorking(Json.parseObject(json)));
        return transformerFor(request, servedVersion, format.transform())
                .transformObject(new ServedAndStoredObject(rendered, printed));
    }

    /** Returns an untransformed list without its items. */
    static ObjectNode emptyList(ResourceDefinition definition, ListMeta meta) {
        ObjectNode list = Json.object()
                .put("kind", definition.listKind())
                .put("apiVersion", definition.groupVersion().toString());
        list.set("metadata", buildListMetadata(meta, definition.isCustomResource()));
        list.putArray("items");
        return list;
    }

    JsonNode transformList(
            ApiRequest request,
            ServedVersion servedVersion,
            ListMeta meta,
            List<CachedObject> objects,
            NegotiatedFormat format) {
        ResourceDefinition definition = servedVersion.definition();
        if (!(format.transform() instanceof Transform.None)) {
            return transformerFor(request, servedVersion, format.transform())
                    .transformList(buildListMetadata(meta, false), toServedAndStoredObjects(servedVersion, objects));
        }
        ObjectNode list = emptyList(definition, meta);
        ArrayNode items = list.withArrayProperty("items");
        for (byte[] json : servedVersion.render(objects)) {
            ObjectNode item = Json.parseObject(json);
            if (!definition.isCustomResource()) {
                item.remove("kind");
                item.remove("apiVersion");
            }
            items.add(item);
        }
        return list;
    }

    /** Returns the transformer for the events of a watch. */
    Transformer transformerFor(ApiRequest request, ServedVersion servedVersion, Transform transform) {
        ResourceDefinition definition = servedVersion.definition();
        return Transformer.of(transform, request.query(), definition.kind().kind(), definition.tablePrinter(), clock);
    }

    private static List<ServedAndStoredObject> toServedAndStoredObjects(
            ServedVersion servedVersion, List<CachedObject> objects) {
        List<byte[]> all = servedVersion.render(objects);
        List<ServedAndStoredObject> versions = new ArrayList<>(objects.size());
        for (int i = 0; i < objects.size(); i++) {
            versions.add(ServedAndStoredObject.of(servedVersion, objects.get(i), all.get(i)));
        }
        return versions;
    }

    /** The metadata of a list. */
    static ObjectNode buildListMetadata(ListMeta meta, boolean alwaysIncludeContinue) {
        ObjectNode node = Json.object().put("resourceVersion", Long.toString(meta.revision()));
        if (alwaysIncludeContinue || !meta.continueToken().isEmpty()) {
            node.put("continue", meta.continueToken());
        }
        if (meta.remainingItemCount() != null) {
            node.put("remainingItemCount", meta.remainingItemCount());
        }
        return node;
    }
}
