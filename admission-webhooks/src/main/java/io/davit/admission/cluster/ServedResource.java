package io.davit.admission.cluster;

import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.operator.client.ApiResources;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One version of a resource. */
public record ServedResource(GroupVersionResource resource, GroupVersionKind kind, boolean namespaced) {

    /** Discovers the cluster's resources, with each group's preferred version first. */
    public static List<ServedResource> discover(ClusterReader cluster) {
        return discover(cluster, "list"::equals);
    }

    /** Discovers the resources that support any of some verbs. */
    public static List<ServedResource> discover(ClusterReader cluster, Predicate<String> verbs) {
        List<ServedResource> all = new ArrayList<>();
        for (String root : List.of("/api", "/apis")) {
            ObjectNode groups = cluster.get(root, ApiResources.ACCEPT);
            ApiResources.requireAggregated(groups.path("kind").asString(""));
            for (JsonNode group : groups.path("items")) {
                for (JsonNode version : group.path("versions")) {
                    GroupVersion groupVersion = new GroupVersion(
                            group.at("/metadata/name").asString(""),
                            version.path("version").asString(""));
                    version.path("resources")
                            .valueStream()
                            .filter(each ->
                                    each.path("verbs").valueStream().anyMatch(verb -> verbs.test(verb.asString(""))))
                            .forEach(each -> all.add(new ServedResource(
                                    groupVersion.resource(each.path("resource").asString("")),
                                    groupVersion.kind(
                                            each.at("/responseKind/kind").asString("")),
                                    each.path("scope").asString("").equals("Namespaced"))));
                }
            }
        }
        return all;
    }

    public static Optional<ServedResource> findByKind(GroupVersionKind kind, List<ServedResource> resources) {
        return resources.stream().filter(each -> each.kind().equals(kind)).findFirst();
    }

    /** @param namespace empty for all */
    public String path(String namespace) {
        return path(resource, namespaced ? namespace : "");
    }

    static String path(GroupVersionResource resource, String namespace) {
        return (resource.group().isEmpty() ? "/api/" : "/apis/")
                + resource.groupVersion()
                + (!namespace.isEmpty() ? "/namespaces/" + URLEncoder.encode(namespace, StandardCharsets.UTF_8) : "")
                + "/" + resource.resource();
    }

    /** Sets {@code apiVersion} and {@code kind}, which lists of built-in kinds omit from their items. */
    ObjectNode withTypeMeta(ObjectNode item) {
        return item.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
    }
}
