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

    private final OpenApiVersion dialect;
    private final BuiltInDefinitions builtInDefinitions;
    private final CustomResourceSchemaBuilder customDefinitionBuilder;
    private final PathWriter pathWriter;
    private final Map<String, ObjectNode> customDefinitions = new TreeMap<>();
    private final ObjectNode paths = Json.object();

    DocumentWriter(OpenApiVersion dialect, List<GroupVersion> groupVersions) {
        this.dialect = dialect;
        this.builtInDefinitions = new BuiltInDefinitions(dialect, groupVersions);
        this.customDefinitionBuilder = new CustomResourceSchemaBuilder(dialect, builtInDefinitions);
        this.pathWriter = new PathWriter(dialect, this::registerAndGetRef);
    }

    private String registerAndGetRef(String definition) {
        return customDefinitions.containsKey(definition)
                ? dialect.toRef(definition)
                : builtInDefinitions.registerAndGetRef(definition);
    }

    /** Adds the discovery path of a group version, such as {@code /apis/apps/v1/}. */
    void writeGroupVersionPath(GroupVersion groupVersion) {
        String id = "get" + OperationNames.camelCaseGroupVersion(groupVersion) + "APIResources";
        String tag = OperationNames.tag(groupVersion);
        addDiscoveryPath(
                ResourceOperations.groupVersionPath(groupVersion) + "/",
                id,
                tag,
                "get available resources",
                META_PREFIX + "APIResourceList");
    }

    void writeGroupPath(String group) {
        String id = "get" + OperationNames.camelCaseGroup(group) + "APIGroup";
        addDiscoveryPath(
                "/apis/" + group + "/",
                id,
                OperationNames.groupTag(group),
                "get information of a group",
                META_PREFIX + "APIGroup");
    }

    void writeCoreDiscoveryPath() {
        addDiscoveryPath(
                "/api/", "getCoreAPIVersions", "core", "get available API versions", META_PREFIX + "APIVersions");
    }

    void writeGroupListPath() {
        addDiscoveryPath(
                "/apis/", "getAPIVersions", "apis", "get available API versions", META_PREFIX + "APIGroupList");
    }

    void writeVersionPath() {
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

    void writeResourcePaths(ResourceDefinition definition) {
        if (definition.isCustomResource()) {
            customDefinitions.put(
                    CustomResourceSchemaBuilder.definitionName(definition.kind()),
                    customDefinitionBuilder.objectSchema(definition));
            customDefinitions.put(
                    CustomResourceSchemaBuilder.listDefinitionName(definition),
                    customDefinitionBuilder.listSchema(definition));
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
        paths.set(path, pathWriter.write(operations, tag));
    }

    ObjectNode buildDocument() {
        ObjectNode info = Json.object().put("title", "Kubernetes").put("version", "1.36");
        ObjectNode token = Json.object()
                .put("description", "Bearer Token authentication")
                .put("type", "apiKey")
                .put("name", "authorization")
                .put("in", "header");
        ObjectNode definitions = builtInDefinitions.buildDefinitions();
        customDefinitions.forEach(definitions::set);
        ObjectNode document = Json.object();
        if (dialect == OpenApiVersion.V2) {
            document.put("swagger", "2.0");
            document.set("info", info);
            document.set("paths", paths);
            document.set("definitions", definitions);
            document.set("parameters", pathWriter.sharedParameters());
            document.putObject("securityDefinitions").set("BearerToken", token);
            document.putArray("security").addObject().putArray("BearerToken");
        } else {
            document.put("openapi", "3.0.0");
            document.set("info", info);
            document.set("paths", paths);
            ObjectNode components = document.putObject("components");
            components.set("schemas", definitions);
            components.putObject("securitySchemes").set("BearerToken", token);
        }
        return document;
    }

    /** Builds a document for custom resources, which has a different title and no security definitions. */
    ObjectNode buildCustomResourceDocument() {
        ObjectNode document = buildDocument();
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
