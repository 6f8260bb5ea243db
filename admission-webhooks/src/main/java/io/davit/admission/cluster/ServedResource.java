package io.davit.admission.cluster;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.operator.client.ApiResources;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One version of a resource. */
public record ServedResource(GroupVersionResource resource, GroupVersionKind kind, boolean namespaced) {

    /** Discovers the cluster's resources, with each group's preferred version first. */
    public static List<ServedResource> discover(ClusterReader cluster) {
        List<ServedResource> all = new ArrayList<>();
        forEachDiscovered(cluster, (served, entry) -> {
            if (verbsOf(entry).contains("list")) {
                all.add(served);
            }
        });
        return all;
    }

    /** Discovers all resources and subresources. */
    public static List<AdmissionTarget> discoverTargets(ClusterReader cluster) {
        List<AdmissionTarget> all = new ArrayList<>();
        forEachDiscovered(cluster, (served, entry) -> {
            all.add(served.toTarget(entry));
            entry.path("subresources").forEach(each -> all.add(served.toTarget(each)));
        });
        return all;
    }

    private AdmissionTarget toTarget(JsonNode entry) {
        JsonNode type = entry.path("responseKind");
        GroupVersion version = type.path("version").asString("").isEmpty()
                ? kind.groupVersion()
                : new GroupVersion(
                        type.path("group").asString(""), type.path("version").asString(""));
        return AdmissionTarget.of(
                resource,
                entry.path("subresource").asString(""),
                version.kind(type.path("kind").asString("")),
                namespaced,
                verbsOf(entry));
    }

    private static List<String> verbsOf(JsonNode entry) {
        return entry.path("verbs").valueStream().map(verb -> verb.asString("")).toList();
    }

    private static void forEachDiscovered(ClusterReader cluster, BiConsumer<ServedResource, JsonNode> action) {
        for (String root : List.of("/api", "/apis")) {
            ObjectNode groups = cluster.get(root, ApiResources.ACCEPT);
            ApiResources.requireAggregated(groups.path("kind").asString(""));
            for (JsonNode group : groups.path("items")) {
                for (JsonNode version : group.path("versions")) {
                    GroupVersion groupVersion = new GroupVersion(
                            group.at("/metadata/name").asString(""),
                            version.path("version").asString(""));
                    for (JsonNode each : version.path("resources")) {
                        action.accept(
                                new ServedResource(
                                        groupVersion.resource(
                                                each.path("resource").asString("")),
                                        groupVersion.kind(
                                                each.at("/responseKind/kind").asString("")),
                                        each.path("scope").asString("").equals("Namespaced")),
                                each);
                    }
                }
            }
        }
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
