package io.davit.kinds.openapi;

import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** Formats kinds for the {@code x-kubernetes-group-version-kind} extension. */
final class GvkExtension {

    private GvkExtension() {}

    static ObjectNode toJson(GroupVersionKind kind) {
        return Json.object().put("group", kind.group()).put("kind", kind.kind()).put("version", kind.version());
    }
}
