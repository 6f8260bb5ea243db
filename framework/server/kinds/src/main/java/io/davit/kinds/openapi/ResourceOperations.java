package io.davit.kinds.openapi;

import static io.davit.kinds.openapi.OperationParameters.CUSTOM_RESOURCE_GET_PARAMETERS;
import static io.davit.kinds.openapi.OperationParameters.DELETE_COLLECTION_PARAMETERS;
import static io.davit.kinds.openapi.OperationParameters.DELETE_PARAMETERS;
import static io.davit.kinds.openapi.OperationParameters.LIST_PARAMETERS;
import static io.davit.kinds.openapi.OperationParameters.PATCH_PARAMETERS;
import static io.davit.kinds.openapi.OperationParameters.PRETTY_PARAMETER;
import static io.davit.kinds.openapi.OperationParameters.WRITE_PARAMETERS;
import static io.davit.kinds.openapi.OperationParameters.concat;
import static io.davit.kinds.openapi.OperationParameters.queryParametersOf;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Subresource;
import io.davit.kinds.openapi.Operation.Body;
import io.davit.kinds.openapi.Operation.Parameter;
import io.davit.kinds.openapi.Operation.Response;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Derives the paths and operations of a resource from its verbs and subresources. */
final class ResourceOperations {

    private static final String STATUS_DEFINITION = BuiltInDefinitions.META_PREFIX + "Status";
    private static final String DELETE_OPTIONS_DEFINITION = BuiltInDefinitions.META_PREFIX + "DeleteOptions";
    private static final String WATCH_EVENT_DEFINITION = BuiltInDefinitions.META_PREFIX + "WatchEvent";

    private static final List<String> ANY_MEDIA_TYPE = List.of("*/*");
    private static final List<String> JSON_AND_YAML_MEDIA_TYPES = List.of("application/json", "application/yaml");
    private static final List<String> HTTP_METHODS =
            List.of("get", "put", "post", "delete", "options", "head", "patch");

    private final ResourceDefinition definition;
    private final String objectSchemaName;
    private final String listSchemaName;
    private final String pathPrefix;
    private final Map<String, List<Operation>> operationsByPath = new LinkedHashMap<>();

    private ResourceOperations(ResourceDefinition definition) {
        this.definition = definition;
        GroupVersion groupVersion = definition.groupVersion();
        this.pathPrefix = groupVersionPath(groupVersion);
        if (definition.isCustomResource()) {
            objectSchemaName = CustomResourceSchemaBuilder.definitionName(definition.kind());
            listSchemaName = CustomResourceSchemaBuilder.listDefinitionName(definition);
        } else {
            objectSchemaName = builtInDefinitionName(definition.kind());
            listSchemaName = definition.supportsVerb("list")
                    ? builtInDefinitionName(groupVersion.kind(definition.listKind()))
                    : "";
        }
    }

    /** Returns the operations by path. */
    static Map<String, List<Operation>> operationsByPath(ResourceDefinition definition) {
        ResourceOperations operations = new ResourceOperations(definition);
        operations.collectOperations();
        return operations.operationsByPath;
    }

    static String groupVersionPath(GroupVersion groupVersion) {
        return groupVersion.group().isEmpty()
                ? "/api/" + groupVersion.version()
                : "/apis/" + groupVersion.group() + "/" + groupVersion.version();
    }

    static String builtInDefinitionName(GroupVersionKind kind) {
        StructType type = TypeTable.get().findByKind(kind);
        if (type == null) {
            throw new IllegalArgumentException("unknown built-in kind " + kind);
        }
        return type.name();
    }

    private void collectOperations() {
        boolean namespaced = definition.namespaced();
        String plural = definition.plural();
        String scope = namespaced ? "/namespaces/{namespace}/" : "/";
        List<Parameter> pathParameters =
                namespaced ? List.of(Parameter.path("namespace", StaticDescriptions.NAMESPACE_DESCRIPTION)) : List.of();
        addCollectionOperations(pathPrefix + scope + plural, pathParameters);
        addItemOperations(
                pathPrefix + scope + plural + "/{name}", concat(pathParameters, nameParameter(definition.kind())));
        if (namespaced && definition.supportsVerb("list")) {
            String name = "list" + camelCaseGroupVersion() + kindName() + "ForAllNamespaces";
            addOperation(
                    pathPrefix + "/" + plural,
                    readOperation("get", name, "list", LIST_PARAMETERS, listSchemaName, true));
        }
        for (Subresource subresource : definition.subresources().values()) {
            addSubresourceOperations(
                    pathPrefix + scope + plural + "/{name}/" + subresource.name(), pathParameters, subresource);
        }
        if (definition.supportsVerb("watch") && !definition.isCustomResource()) {
            addWatchOperations(scope, pathParameters);
        }
    }

    private void addCollectionOperations(String path, List<Parameter> pathParameters) {
        if (definition.supportsVerb("list")) {
            addOperation(
                    path,
                    readOperation(
                            "get",
                            "list" + operationIdSuffix(),
                            "list",
                            concat(LIST_PARAMETERS, pathParameters),
                            listSchemaName,
                            true));
        }
        if (definition.supportsVerb("create")) {
            addOperation(
                    path,
                    createOperation(
                            "create" + operationIdSuffix(),
                            "",
                            definition.kind(),
                            objectSchemaName,
                            concat(WRITE_PARAMETERS, pathParameters)));
        }
        if (definition.supportsVerb("deletecollection")) {
            String name = "delete" + camelCaseGroupVersion() + "Collection"
                    + (definition.namespaced() ? "Namespaced" : "") + kindName();
            // For custom resources, Kubernetes documents the list parameters here.
            List<Parameter> parameters = concat(
                    definition.isCustomResource() ? LIST_PARAMETERS : DELETE_COLLECTION_PARAMETERS, pathParameters);
            addOperation(
                    path,
                    deleteOperation(
                            name, "deletecollection", parameters, List.of(response("200", "OK", STATUS_DEFINITION))));
        }
    }

    private void addItemOperations(String path, List<Parameter> pathParameters) {
        if (definition.supportsVerb("get")) {
            addOperation(
                    path,
                    readOperation(
                            "get",
                            "read" + operationIdSuffix(),
                            "get",
                            readParameters(pathParameters),
                            objectSchemaName,
                            false));
        }
        if (definition.supportsVerb("update")) {
            addOperation(
                    path,
                    replaceOperation(
                            "replace" + operationIdSuffix(),
                            "",
                            definition.kind(),
                            objectSchemaName,
                            concat(WRITE_PARAMETERS, pathParameters)));
        }
        if (definition.supportsVerb("delete")) {
            String responseSchema = definition.openApiReturnsDeletedObject() ? objectSchemaName : STATUS_DEFINITION;
            List<Response> responses =
                    List.of(response("200", "OK", responseSchema), response("202", "Accepted", responseSchema));
            addOperation(
                    path,
                    deleteOperation(
                            "delete" + operationIdSuffix(),
                            "delete",
                            concat(DELETE_PARAMETERS, pathParameters),
                            responses));
        }
        if (definition.supportsVerb("patch")) {
            addOperation(
                    path,
                    patchOperation(
                            "patch" + operationIdSuffix(), "", definition.kind(), objectSchemaName, pathParameters));
        }
    }

    private void addSubresourceOperations(String path, List<Parameter> pathParameters, Subresource subresource) {
        String name = subresource.name();
        String suffix = OperationNames.capitalize(name);
        GroupVersionKind kind = subresource.kind();
        if (kind.kind().endsWith("Options")) {
            addConnectOperations(path, concat(pathParameters, nameParameter(kind)), subresource);
            return;
        }
        boolean isMainKind = kind.equals(definition.kind());
        String schemaName = isMainKind ? objectSchemaName : builtInDefinitionName(kind);
        // All operations of a custom resource name its own kind, regardless of their request and response kinds.
        GroupVersionKind gvk = definition.isCustomResource() ? definition.kind() : kind;
        List<Parameter> all = concat(pathParameters, nameParameter(gvk));
        if (subresource.verbs().contains("get")) {
            addOperation(
                    path,
                    readSubresourceOperation(subresource, "read" + operationIdSuffix() + suffix, gvk, schemaName, all));
        }
        if (subresource.verbs().contains("update")) {
            addOperation(
                    path,
                    replaceOperation(
                            "replace" + operationIdSuffix() + suffix,
                            name,
                            gvk,
                            schemaName,
                            concat(WRITE_PARAMETERS, all)));
        }
        if (subresource.verbs().contains("create")) {
            addOperation(
                    path,
                    createOperation(
                            "create" + operationIdSuffix() + suffix,
                            name,
                            gvk,
                            schemaName,
                            concat(WRITE_PARAMETERS, all)));
        }
        if (subresource.verbs().contains("patch")) {
            addOperation(path, patchOperation("patch" + operationIdSuffix() + suffix, name, gvk, schemaName, all));
        }
    }

    private Operation readSubresourceOperation(
            Subresource subresource,
            String name,
            GroupVersionKind kind,
            String schemaName,
            List<Parameter> pathParameters) {
        boolean log = subresource.name().equals("log");
        List<String> produces = new ArrayList<>(mediaTypes());
        List<Parameter> parameters = new ArrayList<>(readParameters(pathParameters));
        if (log) {
            produces.addFirst("text/plain");
            parameters.addAll(queryParametersOf(kind.groupVersion().kind("PodLogOptions")));
        }
        return new Operation(
                "get",
                name,
                "read " + subresource.name() + " of the specified " + kindName(),
                "get",
                kind,
                concat(parameters, PRETTY_PARAMETER),
                null,
                withUnauthorizedResponse(response("200", "OK", log ? "string" : schemaName)),
                consumedMediaTypes(),
                produces);
    }

    /** Adds a connect subresource, which accepts every HTTP method and takes its options as query parameters. */
    private void addConnectOperations(String path, List<Parameter> pathParameters, Subresource subresource) {
        GroupVersionKind kind = subresource.kind();
        Set<String> verbs = subresource.verbs();
        String suffix = OperationNames.capitalize(subresource.name());
        String target = subresource.name() + " of " + kindName();
        List<Parameter> parameters = new ArrayList<>(pathParameters);
        parameters.addAll(queryParametersOf(kind));
        List<String> methods = new ArrayList<>();
        for (String method : HTTP_METHODS) {
            boolean proxied = verbs.contains("delete");
            boolean streamed = method.equals("get") || method.equals("post");
            if (proxied || streamed) {
                methods.add(method);
            }
        }
        for (String method : methods) {
            String name = "connect" + camelCaseGroupVersion() + OperationNames.capitalize(method)
                    + kindWithNamespacedPrefix() + suffix;
            addOperation(path, connectOperation(method, name, target, kind, parameters));
            if (verbs.contains("delete")) {
                List<Parameter> withPath =
                        concat(parameters, Parameter.path("path", StaticDescriptions.PATH_DESCRIPTION));
                addOperation(path + "/{path}", connectOperation(method, name + "WithPath", target, kind, withPath));
            }
        }
    }

    private Operation connectOperation(
            String method, String name, String target, GroupVersionKind kind, List<Parameter> parameters) {
        return new Operation(
                method,
                name,
                "connect " + method.toUpperCase(Locale.ROOT) + " requests to " + target,
                "connect",
                kind,
                parameters,
                null,
                withUnauthorizedResponse(response("200", "OK", "string")),
                ANY_MEDIA_TYPE,
                ANY_MEDIA_TYPE);
    }

    private List<Parameter> readParameters(List<Parameter> pathParameters) {
        return definition.isCustomResource() ? concat(CUSTOM_RESOURCE_GET_PARAMETERS, pathParameters) : pathParameters;
    }

    private static Parameter nameParameter(GroupVersionKind kind) {
        return Parameter.path("name", "name of the " + kind.kind());
    }

    private void addWatchOperations(String scope, List<Parameter> pathParameters) {
        String plural = definition.plural();
        String watch = pathPrefix + "/watch";
        if (definition.supportsVerb("get")) {
            List<Parameter> parameters =
                    concat(concat(LIST_PARAMETERS, pathParameters), nameParameter(definition.kind()));
            addOperation(
                    watch + scope + plural + "/{name}",
                    watchOperation("watch" + operationIdSuffix(), "watch", parameters));
        }
        if (definition.supportsVerb("list")) {
            addOperation(
                    watch + scope + plural,
                    watchOperation(
                            "watch" + operationIdSuffix() + "List",
                            "watchlist",
                            concat(LIST_PARAMETERS, pathParameters)));
            if (definition.namespaced()) {
                String name = "watch" + camelCaseGroupVersion() + kindName() + "ListForAllNamespaces";
                addOperation(watch + "/" + plural, watchOperation(name, "watchlist", LIST_PARAMETERS));
            }
        }
    }

    private Operation watchOperation(String name, String action, List<Parameter> parameters) {
        return new Operation(
                "get",
                name,
                action.equals("watchlist")
                        ? "watch individual changes to a list of " + kindName()
                                + ". deprecated: use the 'watch' parameter with a list operation instead."
                        : "watch changes to an object of kind " + kindName()
                                + ". deprecated: use the 'watch' parameter with a list operation instead,"
                                + " filtered to a single item with the 'fieldSelector' parameter.",
                action,
                definition.kind(),
                concat(parameters, PRETTY_PARAMETER),
                null,
                withUnauthorizedResponse(response("200", "OK", WATCH_EVENT_DEFINITION)),
                ANY_MEDIA_TYPE,
                streamingMediaTypes());
    }

    private Operation readOperation(
            String method, String name, String action, List<Parameter> parameters, String schemaName, boolean streams) {
        return new Operation(
                method,
                name,
                action.equals("list")
                        ? (definition.supportsVerb("watch") && !definition.isCustomResource()
                                        ? "list or watch"
                                        : "list")
                                + " objects of kind " + kindName()
                        : "read the specified " + kindName(),
                action,
                definition.kind(),
                concat(parameters, PRETTY_PARAMETER),
                null,
                withUnauthorizedResponse(response("200", "OK", schemaName)),
                consumedMediaTypes(),
                streams ? streamingMediaTypes() : mediaTypes());
    }

    /**
     * @param subresource the subresource name; empty for the main resource
     */
    private Operation createOperation(
            String name, String subresource, GroupVersionKind kind, String schemaName, List<Parameter> parameters) {
        List<Response> responses = withUnauthorizedResponse(
                response("200", "OK", schemaName),
                response("201", "Created", schemaName),
                response("202", "Accepted", schemaName));
        String description = subresource.isEmpty()
                ? "create " + OperationNames.withIndefiniteArticle(kind.kind())
                : "create " + subresource + " of " + OperationNames.withIndefiniteArticle(kindName());
        return writeOperation("post", name, description, "post", kind, schemaName, parameters, responses);
    }

    private Operation replaceOperation(
            String name, String subresource, GroupVersionKind kind, String schemaName, List<Parameter> parameters) {
        List<Response> responses =
                withUnauthorizedResponse(response("200", "OK", schemaName), response("201", "Created", schemaName));
        return writeOperation(
                "put", name, "replace " + describeTarget(subresource), "put", kind, schemaName, parameters, responses);
    }

    private Operation writeOperation(
            String method,
            String name,
            String description,
            String action,
            GroupVersionKind kind,
            String schemaName,
            List<Parameter> parameters,
            List<Response> responses) {
        return new Operation(
                method,
                name,
                description,
                action,
                kind,
                concat(parameters, PRETTY_PARAMETER),
                new Body(schemaName, true),
                responses,
                consumedMediaTypes(),
                mediaTypes());
    }

    private Operation patchOperation(
            String name, String subresource, GroupVersionKind kind, String schemaName, List<Parameter> pathParameters) {
        List<String> consumes = new ArrayList<>();
        consumes.add("application/json-patch+json");
        consumes.add("application/merge-patch+json");
        if (!definition.isCustomResource()) {
            consumes.add("application/strategic-merge-patch+json");
        }
        consumes.add("application/apply-patch+yaml");
        return new Operation(
                "patch",
                name,
                "partially update " + describeTarget(subresource),
                "patch",
                kind,
                concat(concat(PATCH_PARAMETERS, pathParameters), PRETTY_PARAMETER),
                new Body(BuiltInDefinitions.PATCH_DEFINITION, true),
                definition.isCustomResource()
                        ? withUnauthorizedResponse(response("200", "OK", schemaName))
                        : withUnauthorizedResponse(
                                response("200", "OK", schemaName), response("201", "Created", schemaName)),
                consumes,
                mediaTypes());
    }

    private Operation deleteOperation(
            String name, String action, List<Parameter> parameters, List<Response> responses) {
        return new Operation(
                "delete",
                name,
                action.equals("delete")
                        ? "delete " + OperationNames.withIndefiniteArticle(kindName())
                        : "delete collection of " + kindName(),
                action,
                definition.kind(),
                concat(parameters, PRETTY_PARAMETER),
                action.equals("deletecollection") && definition.isCustomResource()
                        ? null
                        : new Body(DELETE_OPTIONS_DEFINITION, false),
                withUnauthorizedResponse(responses.toArray(Response[]::new)),
                consumedMediaTypes(),
                mediaTypes());
    }

    private List<String> mediaTypes() {
        return definition.isCustomResource()
                ? JSON_AND_YAML_MEDIA_TYPES
                : List.of("application/json", "application/yaml", "application/vnd.kubernetes.protobuf");
    }

    private List<String> streamingMediaTypes() {
        return definition.isCustomResource()
                ? JSON_AND_YAML_MEDIA_TYPES
                : List.of(
                        "application/json",
                        "application/yaml",
                        "application/vnd.kubernetes.protobuf",
                        "application/json;stream=watch",
                        "application/vnd.kubernetes.protobuf;stream=watch");
    }

    /** Returns the media types of request bodies, which are listed only for custom resources. */
    private List<String> consumedMediaTypes() {
        return definition.isCustomResource() ? JSON_AND_YAML_MEDIA_TYPES : ANY_MEDIA_TYPE;
    }

    private static List<Response> withUnauthorizedResponse(Response... responses) {
        List<Response> all = new ArrayList<>(List.of(responses));
        all.add(response("401", "Unauthorized", ""));
        return all;
    }

    private static Response response(String code, String description, String schemaName) {
        return new Response(code, description, schemaName);
    }

    private void addOperation(String path, Operation operation) {
        operationsByPath.computeIfAbsent(path, unused -> new ArrayList<>()).add(operation);
    }

    private String camelCaseGroupVersion() {
        return OperationNames.camelCaseGroupVersion(definition.groupVersion());
    }

    private String kindName() {
        return definition.kind().kind();
    }

    private String describeTarget(String subresource) {
        return (subresource.isEmpty() ? "" : subresource + " of ") + "the specified " + kindName();
    }

    private String kindWithNamespacedPrefix() {
        return (definition.namespaced() ? "Namespaced" : "") + kindName();
    }

    private String operationIdSuffix() {
        return camelCaseGroupVersion() + kindWithNamespacedPrefix();
    }
}
