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
final class ApiResourceListParser {

    private ApiResourceListParser() {}

    static List<ResourceDefinition> parse(GroupVersion version, JsonNode list) {
        Map<String, ResourceDefinition.Builder> found = new LinkedHashMap<>();
        for (JsonNode each : list.path("resources")) {
            String name = each.path("name").asString("");
            if (!name.isEmpty() && !name.contains("/")) {
                found.put(name, readResource(version, name, each));
            }
        }
        for (JsonNode each : list.path("resources")) {
            String[] parts = each.path("name").asString("").split("/", 2);
            ResourceDefinition.Builder resource = found.get(parts[0]);
            if (parts.length == 2 && resource != null) {
                resource.subresource(new Subresource(parts[1], readKind(version, each), true, readVerbs(each)));
            }
        }
        return found.values().stream().map(ResourceDefinition.Builder::build).toList();
    }

    private static ResourceDefinition.Builder readResource(GroupVersion version, String name, JsonNode apiResource) {
        return ResourceDefinition.builder(readKind(version, apiResource), name)
                .singular(apiResource.path("singularName").asString(""))
                .shortNames(toStrings(apiResource.path("shortNames")))
                .categories(toStrings(apiResource.path("categories")))
                .namespaced(apiResource.path("namespaced").asBoolean(false))
                .verbs(readVerbs(apiResource))
                .customResource(true);
    }

    /** A subresource's kind may belong to another group. */
    private static GroupVersionKind readKind(GroupVersion version, JsonNode apiResource) {
        String declaredVersion = apiResource.path("version").asString("");
        GroupVersion resourceGroupVersion = declaredVersion.isEmpty()
                        || !apiResource.path("name").asString("").contains("/")
                ? version
                : new GroupVersion(apiResource.path("group").asString(""), declaredVersion);
        return resourceGroupVersion.kind(apiResource.path("kind").asString(""));
    }

    private static Set<String> readVerbs(JsonNode apiResource) {
        return Set.copyOf(toStrings(apiResource.path("verbs")));
    }

    private static List<String> toStrings(JsonNode list) {
        List<String> strings = new ArrayList<>();
        list.forEach(each -> strings.add(each.asString("")));
        return strings;
    }
}
