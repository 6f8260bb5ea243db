package io.davit.apiserver.aggregation;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Subresource;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Parses the {@code APIResourceList} of an extension API server. */
final class ResourceList {

    private ResourceList() {}

    static List<ResourceDefinition> read(GroupVersion version, JsonNode list) {
        Map<String, ResourceDefinition.Builder> found = new LinkedHashMap<>();
        for (JsonNode each : list.path("resources")) {
            String name = each.path("name").asString("");
            if (!name.isEmpty() && !name.contains("/")) {
                found.put(name, resource(version, name, each));
            }
        }
        for (JsonNode each : list.path("resources")) {
            String[] parts = each.path("name").asString("").split("/", 2);
            ResourceDefinition.Builder resource = found.get(parts[0]);
            if (parts.length == 2 && resource != null) {
                resource.subresource(new Subresource(parts[1], kind(version, each), true, verbs(each)));
            }
        }
        return found.values().stream().map(ResourceDefinition.Builder::build).toList();
    }

    private static ResourceDefinition.Builder resource(GroupVersion version, String name, JsonNode each) {
        return ResourceDefinition.builder(kind(version, each), name)
                .singular(each.path("singularName").asString(""))
                .shortNames(strings(each.path("shortNames")))
                .categories(strings(each.path("categories")))
                .namespaced(each.path("namespaced").asBoolean(false))
                .verbs(verbs(each))
                .custom(true);
    }

    /** A subresource's kind may belong to another group. */
    private static GroupVersionKind kind(GroupVersion version, JsonNode each) {
        String of = each.path("version").asString("");
        GroupVersion resourceGroupVersion =
                of.isEmpty() || !each.path("name").asString("").contains("/")
                        ? version
                        : new GroupVersion(each.path("group").asString(""), of);
        return resourceGroupVersion.kind(each.path("kind").asString(""));
    }

    private static Set<String> verbs(JsonNode each) {
        return Set.copyOf(strings(each.path("verbs")));
    }

    private static List<String> strings(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(each -> texts.add(each.asString("")));
        return texts;
    }
}
