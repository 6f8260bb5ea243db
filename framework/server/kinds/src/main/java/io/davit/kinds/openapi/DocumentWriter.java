package io.davit.kinds.openapi;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.openapi.Operation.Response;
import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** Assembles an OpenAPI document from paths and the definitions that they reference. */
final class DocumentWriter {

    private static final String META_PREFIX = BuiltInDefinitions.META_PREFIX;
    private static final List<String> MEDIA_TYPES =
            List.of("application/json", "application/yaml", "application/vnd.kubernetes.protobuf");

    private final Dialect dialect;
    private final BuiltInDefinitions builtIn;
    private final CustomDefinitions custom;
    private final PathWriter paths;
    private final Map<String, ObjectNode> customDefinitions = new TreeMap<>();
    private final ObjectNode output = Json.object();

    DocumentWriter(Dialect dialect, List<GroupVersion> groupVersions) {
        this.dialect = dialect;
        this.builtIn = new BuiltInDefinitions(dialect, groupVersions);
        this.custom = new CustomDefinitions(dialect, builtIn);
        this.paths = new PathWriter(dialect, this::reference);
    }

    private String reference(String definition) {
        return customDefinitions.containsKey(definition)
                ? dialect.reference(definition)
                : builtIn.reference(definition);
    }

    /** Adds the discovery path of a group version, such as {@code /apis/apps/v1/}. */
    void writeGroupVersion(GroupVersion groupVersion) {
        String id = "get" + OperationNames.groupVersionIdPart(groupVersion) + "APIResources";
        String tag = OperationNames.tag(groupVersion);
        addDiscoveryPath(
                ResourceOperations.path(groupVersion) + "/",
                id,
                tag,
                "get available resources",
                META_PREFIX + "APIResourceList");
    }

    void writeGroup(String group) {
        String id = "get" + OperationNames.groupIdPart(group) + "APIGroup";
        addDiscoveryPath(
                "/apis/" + group + "/",
                id,
                OperationNames.groupTag(group),
                "get information of a group",
                META_PREFIX + "APIGroup");
    }

    void writeCore() {
        addDiscoveryPath(
                "/api/", "getCoreAPIVersions", "core", "get available API versions", META_PREFIX + "APIVersions");
    }

    void writeGroups() {
        addDiscoveryPath(
                "/apis/", "getAPIVersions", "apis", "get available API versions", META_PREFIX + "APIGroupList");
    }

    void writeVersion() {
        addPath(
                "/version/",
                "version",
                List.of(new Operation(
                        "get",
                        "getCodeVersion",
                        "get the version information for this server",
                        "",
                        null,
                        List.of(),
                        null,
                        List.of(
                                new Response("200", "OK", "io.k8s.apimachinery.pkg.version.Info"),
                                unauthorizedResponse()),
                        List.of("application/json"),
                        List.of("application/json"))));
    }

    void writeResource(ResourceDefinition definition) {
        if (definition.isCustomResource()) {
            customDefinitions.put(CustomDefinitions.definitionName(definition.kind()), custom.objectSchema(definition));
            customDefinitions.put(CustomDefinitions.listName(definition), custom.listSchema(definition));
        }
        String tag = OperationNames.tag(definition.groupVersion());
        ResourceOperations.operationsByPath(definition).forEach((path, operations) -> addPath(path, tag, operations));
    }

    private void addDiscoveryPath(String path, String id, String tag, String description, String definition) {
        addPath(
                path,
                tag,
                List.of(new Operation(
                        "get",
                        id,
                        description,
                        "",
                        null,
                        List.of(),
                        null,
                        List.of(new Response("200", "OK", definition), unauthorizedResponse()),
                        MEDIA_TYPES,
                        MEDIA_TYPES)));
    }

    private static Response unauthorizedResponse() {
        return new Response("401", "Unauthorized", "");
    }

    private void addPath(String path, String tag, List<Operation> operations) {
        output.set(path, paths.write(operations, tag));
    }

    ObjectNode document() {
        ObjectNode info = Json.object().put("title", "Kubernetes").put("version", "1.36");
        ObjectNode token = Json.object()
                .put("description", "Bearer Token authentication")
                .put("type", "apiKey")
                .put("name", "authorization")
                .put("in", "header");
        ObjectNode definitions = builtIn.all();
        customDefinitions.forEach(definitions::set);
        ObjectNode document = Json.object();
        if (dialect == Dialect.V2) {
            document.put("swagger", "2.0");
            document.set("info", info);
            document.set("paths", output);
            document.set("definitions", definitions);
            document.set("parameters", paths.sharedParameters());
            document.putObject("securityDefinitions").set("BearerToken", token);
            document.putArray("security").addObject().putArray("BearerToken");
        } else {
            document.put("openapi", "3.0.0");
            document.set("info", info);
            document.set("paths", output);
            ObjectNode components = document.putObject("components");
            components.set("schemas", definitions);
            components.putObject("securitySchemes").set("BearerToken", token);
        }
        return document;
    }

    /** Builds a document for custom resources, which has a different title and no security definitions. */
    ObjectNode customDocument() {
        ObjectNode document = document();
        document.putObject("info").put("title", "Kubernetes CRD Swagger").put("version", "v0.1.0");
        document.withObject("components").remove("securitySchemes");
        return document;
    }

    /** Returns the API groups of the resources, in order. */
    static Set<String> groups(List<ResourceDefinition> definitions) {
        Set<String> groups = new LinkedHashSet<>();
        definitions.forEach(definition -> groups.add(definition.groupVersion().group()));
        return groups;
    }

    static List<GroupVersion> groupVersions(List<ResourceDefinition> definitions) {
        Set<GroupVersion> all = new LinkedHashSet<>();
        definitions.forEach(definition -> all.add(definition.groupVersion()));
        return new ArrayList<>(all);
    }
}
