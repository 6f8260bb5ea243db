package io.davit.apiserver.discovery;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Subresource;
import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The discovery documents for a set of resources. Immutable: create a new instance when the set changes.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/kubernetes-api/#discovery-api">Discovery API</a>
 */
public final class Discovery {

    /** Upstream lists the verbs of custom resources in this order, those of built-in ones alphabetically. */
    private static final List<String> CUSTOM_RESOURCE_VERB_ORDER =
            List.of("delete", "deletecollection", "get", "list", "patch", "create", "update", "watch");

    private static final List<String> CUSTOM_SUBRESOURCE_ORDER = List.of("status", "scale");

    private final Map<String, ApiGroup> groupsByName = new LinkedHashMap<>();

    private Discovery(Collection<ResourceDefinition> definitions, Collection<AggregatedVersion> aggregated) {
        ApiGroup.withAggregated(ApiGroup.fromDefinitions(definitions), aggregated)
                .forEach(group -> groupsByName.put(group.name(), group));
    }

    /** Builds the documents. Groups and versions are listed in the order of the given resources. */
    public static Discovery of(Collection<ResourceDefinition> definitions) {
        return of(definitions, List.of());
    }

    /** Builds the documents, including the versions that extension servers serve. */
    public static Discovery of(Collection<ResourceDefinition> definitions, Collection<AggregatedVersion> aggregated) {
        return new Discovery(definitions, aggregated);
    }

    /** Returns whether a group has only custom resources; false for an unknown group. */
    public boolean isCustomGroup(String group) {
        ApiGroup apiGroup = groupsByName.get(group);
        return apiGroup != null && apiGroup.definedByCrds();
    }

    /** The {@code APIVersions} of {@code /api}. */
    public ObjectNode coreVersionsDocument(String serverAddress) {
        ObjectNode document = Json.object().put("kind", "APIVersions");
        ArrayNode versions = document.putArray("versions");
        ApiGroup core = groupsByName.get("");
        if (core != null) {
            core.resourcesByVersion().keySet().forEach(versions::add);
        }
        document.putArray("serverAddressByClientCIDRs")
                .addObject()
                .put("clientCIDR", "0.0.0.0/0")
                .put("serverAddress", serverAddress);
        return document;
    }

    /** The {@code APIGroupList} of {@code /apis}. */
    public ObjectNode groupListDocument() {
        ObjectNode document = Json.object().put("kind", "APIGroupList").put("apiVersion", "v1");
        ArrayNode list = document.putArray("groups");
        namedGroups().forEach(group -> writeGroup(group, list.addObject()));
        return document;
    }

    /** Returns the {@code APIGroup} of {@code /apis/<group>}, or null for an unknown group. */
    public @Nullable ObjectNode groupDocument(String name) {
        ApiGroup group = name.isEmpty() ? null : groupsByName.get(name);
        return group == null
                ? null
                : writeGroup(group, Json.object().put("kind", "APIGroup").put("apiVersion", "v1"));
    }

    /** Returns the {@code APIResourceList} of a group version, or null for an unknown one. */
    public @Nullable ObjectNode resourceListDocument(GroupVersion groupVersion) {
        ApiGroup group = groupsByName.get(groupVersion.group());
        List<ResourceDefinition> members =
                group == null ? null : group.resourcesByVersion().get(groupVersion.version());
        if (group == null || members == null || members.isEmpty()) {
            return null;
        }
        ObjectNode document = Json.object().put("kind", "APIResourceList");
        if (!groupVersion.group().isEmpty()) {
            document.put("apiVersion", "v1");
        }
        document.put("groupVersion", groupVersion.toString());
        ArrayNode list = document.putArray("resources");
        for (ResourceDefinition member : members) {
            addResource(group, member, list.addObject());
            orderedSubresources(member).forEach(subresource -> addSubresource(member, subresource, list.addObject()));
        }
        return document;
    }

    /** The aggregated document of {@code /api}. */
    public ObjectNode aggregatedCoreDocument() {
        ApiGroup core = groupsByName.get("");
        return aggregatedDocument(core == null ? List.of() : List.of(core));
    }

    /** The aggregated document of {@code /apis}. */
    public ObjectNode aggregatedGroupsDocument() {
        return aggregatedDocument(namedGroups());
    }

    /** Returns the discovery paths in alphabetical order. */
    public Collection<String> paths() {
        TreeSet<String> paths = new TreeSet<>(List.of("/api", "/apis", "/apis/"));
        groupsByName.values().forEach(group -> {
            String base = group.name().isEmpty() ? "/api" : "/apis/" + group.name();
            paths.add(base);
            group.resourcesByVersion().keySet().forEach(version -> paths.add(base + "/" + version));
        });
        return paths;
    }

    private List<ApiGroup> namedGroups() {
        return groupsByName.values().stream()
                .filter(group -> !group.name().isEmpty())
                .toList();
    }

    private static ObjectNode writeGroup(ApiGroup group, ObjectNode node) {
        node.put("name", group.name());
        ArrayNode versions = node.putArray("versions");
        group.resourcesByVersion().keySet().forEach(version -> addVersion(group, version, versions.addObject()));
        addVersion(group, group.preferredVersion(), node.putObject("preferredVersion"));
        return node;
    }

    private static void addVersion(ApiGroup group, String version, ObjectNode node) {
        node.put("groupVersion", new GroupVersion(group.name(), version).toString())
                .put("version", version);
    }

    private static void addResource(ApiGroup group, ResourceDefinition definition, ObjectNode node) {
        node.put("name", definition.plural());
        node.put("singularName", definition.singular());
        node.put("namespaced", definition.namespaced());
        node.put("kind", definition.kind().kind());
        putStrings(node, "verbs", orderedVerbs(definition));
        putStringsIfNotEmpty(node, "shortNames", definition.shortNames());
        putStringsIfNotEmpty(node, "categories", definition.categories());
        if (definition.supportsVerb("create") && definition.supportsVerb("get")) {
            node.put("storageVersionHash", StorageVersionHash.compute(group.findInPreferredVersion(definition)));
        }
    }

    private static void addSubresource(ResourceDefinition definition, Subresource subresource, ObjectNode node) {
        node.put("name", definition.plural() + "/" + subresource.name());
        node.put("singularName", "");
        node.put("namespaced", definition.namespaced());
        if (subresource.hasOwnGroupVersion()) {
            node.put("group", subresource.kind().group());
            node.put("version", subresource.kind().version());
        }
        node.put("kind", subresource.kind().kind());
        putStrings(node, "verbs", new TreeSet<>(subresource.verbs()));
    }

    private static ObjectNode aggregatedDocument(List<ApiGroup> groups) {
        ObjectNode document =
                Json.object().put("kind", "APIGroupDiscoveryList").put("apiVersion", "apidiscovery.k8s.io/v2");
        document.putObject("metadata");
        ArrayNode items = document.putArray("items");
        for (ApiGroup group : groups) {
            ObjectNode item = items.addObject();
            ObjectNode metadata = item.putObject("metadata");
            if (!group.name().isEmpty()) {
                metadata.put("name", group.name());
            }
            ArrayNode versions = item.putArray("versions");
            group.resourcesByVersion().forEach((version, members) -> {
                boolean stale = group.staleVersions().contains(version);
                if (members.isEmpty() && !stale) {
                    return;
                }
                ObjectNode node = versions.addObject().put("version", version);
                if (!members.isEmpty()) {
                    ArrayNode resources = node.putArray("resources");
                    members.forEach(member -> writeAggregatedResource(member, resources.addObject()));
                }
                node.put("freshness", stale ? "Stale" : "Current");
            });
        }
        return document;
    }

    private static void writeAggregatedResource(ResourceDefinition definition, ObjectNode node) {
        node.put("resource", definition.plural());
        addResponseKind(definition, new Subresource("", definition.kind(), false, definition.verbs()), node);
        node.put("scope", definition.namespaced() ? "Namespaced" : "Cluster");
        node.put("singularResource", definition.singular());
        putStrings(node, "verbs", orderedVerbs(definition));
        putStringsIfNotEmpty(node, "shortNames", definition.shortNames());
        putStringsIfNotEmpty(node, "categories", definition.categories());
        Collection<Subresource> subresources = orderedSubresources(definition);
        if (!subresources.isEmpty()) {
            ArrayNode list = node.putArray("subresources");
            for (Subresource subresource : subresources) {
                ObjectNode part = list.addObject().put("subresource", subresource.name());
                addResponseKind(definition, subresource, part);
                putStrings(part, "verbs", new TreeSet<>(subresource.verbs()));
            }
        }
    }

    /**
     * Built-in resources include a kind's group and version only if it belongs to another group; custom resources
     * always include them.
     */
    private static void addResponseKind(ResourceDefinition definition, Subresource subresource, ObjectNode node) {
        boolean named = definition.isCustomResource() || subresource.hasOwnGroupVersion();
        node.putObject("responseKind")
                .put("group", named ? subresource.kind().group() : "")
                .put("version", named ? subresource.kind().version() : "")
                .put("kind", subresource.kind().kind());
    }

    private static Collection<String> orderedVerbs(ResourceDefinition definition) {
        return definition.isCustomResource()
                ? Stream.concat(
                                CUSTOM_RESOURCE_VERB_ORDER.stream().filter(definition::supportsVerb),
                                definition.verbs().stream().filter(verb -> !CUSTOM_RESOURCE_VERB_ORDER.contains(verb)))
                        .toList()
                : definition.verbs();
    }

    /**
     * Sorts the subresources of built-in resources by name. For other resources, {@code status} and {@code scale} come
     * first.
     */
    private static Collection<Subresource> orderedSubresources(ResourceDefinition definition) {
        if (!definition.isCustomResource()) {
            return new java.util.TreeMap<>(definition.subresources()).values();
        }
        List<Subresource> subresources = new ArrayList<>();
        for (String name : CUSTOM_SUBRESOURCE_ORDER) {
            Subresource subresource = definition.subresource(name);
            if (subresource != null) {
                subresources.add(subresource);
            }
        }
        definition.subresources().values().stream()
                .filter(each -> !CUSTOM_SUBRESOURCE_ORDER.contains(each.name()))
                .forEach(subresources::add);
        return subresources;
    }

    private static void putStrings(ObjectNode node, String field, Collection<String> values) {
        ArrayNode list = node.putArray(field);
        values.forEach(list::add);
    }

    private static void putStringsIfNotEmpty(ObjectNode node, String field, Collection<String> values) {
        if (!values.isEmpty()) {
            putStrings(node, field, values);
        }
    }
}
