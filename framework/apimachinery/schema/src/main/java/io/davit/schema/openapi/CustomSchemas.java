package io.davit.schema.openapi;

import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.schema.Schema;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the published OpenAPI schema of a custom kind: the CRD's schema with the kind's name, and with apiVersion,
 * kind and metadata added at the root and in embedded resources.
 *
 * <p>OpenAPI v2 omits the logical keywords, defaults and nullable. Where unknown fields are preserved it also omits the
 * known ones, because kubectl would reject the others.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#publish-validation-schema-in-openapi">Publish
 *     validation schema in OpenAPI</a>
 */
public final class CustomSchemas {

    private CustomSchemas() {}

    /** Returns the schema for {@code components.schemas} of an OpenAPI v3 document. */
    public static ObjectNode v3(Schema schema, GroupVersionKind kind) {
        return addGroupVersionKind(new OpenApiRewriter(false).rewriteRoot(schema.source()), kind);
    }

    /** Returns the schema for {@code definitions} of the OpenAPI v2 document. */
    public static ObjectNode v2(Schema schema, GroupVersionKind kind) {
        ObjectNode object = schema.preservesUnknownFields()
                ? Json.object().put("type", "object")
                : new OpenApiRewriter(true).rewriteRoot(schema.source());
        return addGroupVersionKind(object, kind);
    }

    private static ObjectNode addGroupVersionKind(ObjectNode object, GroupVersionKind kind) {
        object.putArray("x-kubernetes-group-version-kind")
                .addObject()
                .put("group", kind.group())
                .put("kind", kind.kind())
                .put("version", kind.version());
        return object;
    }
}
