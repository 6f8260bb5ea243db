package io.davit.kinds.openapi;

import static io.davit.kinds.openapi.OperationParameters.DELETE;
import static io.davit.kinds.openapi.OperationParameters.DELETE_COLLECTION;
import static io.davit.kinds.openapi.OperationParameters.LIST;
import static io.davit.kinds.openapi.OperationParameters.PATCH;
import static io.davit.kinds.openapi.OperationParameters.PRETTY;
import static io.davit.kinds.openapi.OperationParameters.READ_CUSTOM;
import static io.davit.kinds.openapi.OperationParameters.WRITE;
import static io.davit.kinds.openapi.OperationParameters.concat;
import static io.davit.kinds.openapi.OperationParameters.queryOf;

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
    private static final String DELETE_OPTIONS = BuiltInDefinitions.META_PREFIX + "DeleteOptions";
    private static final String WATCH_EVENT = BuiltInDefinitions.META_PREFIX + "WatchEvent";

    private static final List<String> ANY_MEDIA_TYPE = List.of("*/*");
    private static final List<String> JSON_OR_YAML = List.of("application/json", "application/yaml");
    private static final List<String> METHODS = List.of("get", "put", "post", "delete", "options", "head", "patch");

    private final ResourceDefinition definition;
    private final String objectDefinition;
    private final String listDefinition;
    private final String prefix;
    private final Map<String, List<Operation>> paths = new LinkedHashMap<>();

    private ResourceOperations(ResourceDefinition definition) {
        this.definition = definition;
        GroupVersion groupVersion = definition.groupVersion();
        this.prefix = path(groupVersion);
        if (definition.isCustomResource()) {
            objectDefinition = CustomDefinitions.definitionName(definition.kind());
            listDefinition = CustomDefinitions.listName(definition);
        } else {
            objectDefinition = builtInDefinitionName(definition.kind());
            listDefinition =
                    definition.allows("list") ? builtInDefinitionName(groupVersion.kind(definition.listKind())) : "";
        }
    }

    /** Returns the operations by path. */
    static Map<String, List<Operation>> operationsByPath(ResourceDefinition definition) {
        ResourceOperations operations = new ResourceOperations(definition);
        operations.collectOperations();
        return operations.paths;
    }

    static String path(GroupVersion groupVersion) {
        return groupVersion.group().isEmpty()
                ? "/api/" + groupVersion.version()
                : "/apis/" + groupVersion.group() + "/" + groupVersion.version();
    }

    static String builtInDefinitionName(GroupVersionKind kind) {
        StructType type = TypeTable.get().kind(kind);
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
                namespaced ? List.of(Parameter.path("namespace", StaticDescriptions.NAMESPACE)) : List.of();
        addCollection(prefix + scope + plural, pathParameters);
        addItemOperations(
                prefix + scope + plural + "/{name}", concat(pathParameters, nameParameter(definition.kind())));
        if (namespaced && definition.allows("list")) {
            String name = "list" + groupVersionName() + kind() + "ForAllNamespaces";
            addOperation(prefix + "/" + plural, readOperation("get", name, "list", LIST, listDefinition, true));
        }
        for (Subresource subresource : definition.subresources().values()) {
            addSubresource(prefix + scope + plural + "/{name}/" + subresource.name(), pathParameters, subresource);
        }
        if (definition.allows("watch") && !definition.isCustomResource()) {
            addWatches(scope, pathParameters);
        }
    }

    private void addCollection(String path, List<Parameter> pathParameters) {
        if (definition.allows("list")) {
            addOperation(
                    path,
                    readOperation(
                            "get",
                            "list" + operationIdSuffix(),
                            "list",
                            concat(LIST, pathParameters),
                            listDefinition,
                            true));
        }
        if (definition.allows("create")) {
            addOperation(
                    path,
                    createOperation(
                            "create" + operationIdSuffix(),
                            "",
                            definition.kind(),
                            objectDefinition,
                            concat(WRITE, pathParameters)));
        }
        if (definition.allows("deletecollection")) {
            String name = "delete" + groupVersionName() + "Collection" + (definition.namespaced() ? "Namespaced" : "")
                    + kind();
            // For custom resources, Kubernetes documents the list parameters here.
            List<Parameter> parameters =
                    concat(definition.isCustomResource() ? LIST : DELETE_COLLECTION, pathParameters);
            addOperation(
                    path,
                    deleteOperation(
                            name, "deletecollection", parameters, List.of(response("200", "OK", STATUS_DEFINITION))));
        }
    }

    private void addItemOperations(String path, List<Parameter> pathParameters) {
        if (definition.allows("get")) {
            addOperation(
                    path,
                    readOperation(
                            "get",
                            "read" + operationIdSuffix(),
                            "get",
                            readParameters(pathParameters),
                            objectDefinition,
                            false));
        }
        if (definition.allows("update")) {
            addOperation(
                    path,
                    replaceOperation(
                            "replace" + operationIdSuffix(),
                            "",
                            definition.kind(),
                            objectDefinition,
                            concat(WRITE, pathParameters)));
        }
        if (definition.allows("delete")) {
            String responseSchema = definition.documentsDeletedObject() ? objectDefinition : STATUS_DEFINITION;
            List<Response> responses =
                    List.of(response("200", "OK", responseSchema), response("202", "Accepted", responseSchema));
            addOperation(
                    path,
                    deleteOperation(
                            "delete" + operationIdSuffix(), "delete", concat(DELETE, pathParameters), responses));
        }
        if (definition.allows("patch")) {
            addOperation(
                    path,
                    patchOperation(
                            "patch" + operationIdSuffix(), "", definition.kind(), objectDefinition, pathParameters));
        }
    }

    private void addSubresource(String path, List<Parameter> pathParameters, Subresource subresource) {
        String name = subresource.name();
        String suffix = OperationNames.capitalize(name);
        GroupVersionKind kind = subresource.kind();
        if (kind.kind().endsWith("Options")) {
            addConnect(path, concat(pathParameters, nameParameter(kind)), subresource);
            return;
        }
        boolean isMainKind = kind.equals(definition.kind());
        String content = isMainKind ? objectDefinition : builtInDefinitionName(kind);
        // All operations of a custom resource name its own kind, regardless of their request and response kinds.
        GroupVersionKind gvk = definition.isCustomResource() ? definition.kind() : kind;
        List<Parameter> all = concat(pathParameters, nameParameter(gvk));
        if (subresource.verbs().contains("get")) {
            addOperation(path, getOperation(subresource, "read" + operationIdSuffix() + suffix, gvk, content, all));
        }
        if (subresource.verbs().contains("update")) {
            addOperation(
                    path,
                    replaceOperation("replace" + operationIdSuffix() + suffix, name, gvk, content, concat(WRITE, all)));
        }
        if (subresource.verbs().contains("create")) {
            addOperation(
                    path,
                    createOperation("create" + operationIdSuffix() + suffix, name, gvk, content, concat(WRITE, all)));
        }
        if (subresource.verbs().contains("patch")) {
            addOperation(path, patchOperation("patch" + operationIdSuffix() + suffix, name, gvk, content, all));
        }
    }

    private Operation getOperation(
            Subresource subresource,
            String name,
            GroupVersionKind kind,
            String content,
            List<Parameter> pathParameters) {
        boolean log = subresource.name().equals("log");
        List<String> produces = new ArrayList<>(mediaTypes());
        List<Parameter> parameters = new ArrayList<>(readParameters(pathParameters));
        if (log) {
            produces.addFirst("text/plain");
            parameters.addAll(queryOf(kind.groupVersion().kind("PodLogOptions")));
        }
        return new Operation(
                "get",
                name,
                "read " + subresource.name() + " of the specified " + kind(),
                "get",
                kind,
                concat(parameters, PRETTY),
                null,
                withUnauthorizedResponse(response("200", "OK", log ? "string" : content)),
                consumedMediaTypes(),
                produces);
    }

    /** Adds a connect subresource, which accepts every HTTP method and takes its options as query parameters. */
    private void addConnect(String path, List<Parameter> pathParameters, Subresource subresource) {
        GroupVersionKind kind = subresource.kind();
        Set<String> verbs = subresource.verbs();
        String suffix = OperationNames.capitalize(subresource.name());
        String to = subresource.name() + " of " + kind();
        List<Parameter> parameters = new ArrayList<>(pathParameters);
        parameters.addAll(queryOf(kind));
        List<String> methods = new ArrayList<>();
        for (String method : METHODS) {
            boolean proxied = verbs.contains("delete");
            boolean streamed = method.equals("get") || method.equals("post");
            if (proxied || streamed) {
                methods.add(method);
            }
        }
        for (String method : methods) {
            String name = "connect" + groupVersionName() + OperationNames.capitalize(method) + scopedKind() + suffix;
            addOperation(path, connectOperation(method, name, to, kind, parameters));
            if (verbs.contains("delete")) {
                List<Parameter> withPath = concat(parameters, Parameter.path("path", StaticDescriptions.PATH));
                addOperation(path + "/{path}", connectOperation(method, name + "WithPath", to, kind, withPath));
            }
        }
    }

    private Operation connectOperation(
            String method, String name, String to, GroupVersionKind kind, List<Parameter> parameters) {
        return new Operation(
                method,
                name,
                "connect " + method.toUpperCase(Locale.ROOT) + " requests to " + to,
                "connect",
                kind,
                parameters,
                null,
                withUnauthorizedResponse(response("200", "OK", "string")),
                ANY_MEDIA_TYPE,
                ANY_MEDIA_TYPE);
    }

    private List<Parameter> readParameters(List<Parameter> pathParameters) {
        return definition.isCustomResource() ? concat(READ_CUSTOM, pathParameters) : pathParameters;
    }

    private static Parameter nameParameter(GroupVersionKind kind) {
        return Parameter.path("name", "name of the " + kind.kind());
    }

    private void addWatches(String scope, List<Parameter> pathParameters) {
        String plural = definition.plural();
        String watch = prefix + "/watch";
        if (definition.allows("get")) {
            List<Parameter> parameters = concat(concat(LIST, pathParameters), nameParameter(definition.kind()));
            addOperation(
                    watch + scope + plural + "/{name}",
                    watchOperation("watch" + operationIdSuffix(), "watch", parameters));
        }
        if (definition.allows("list")) {
            addOperation(
                    watch + scope + plural,
                    watchOperation("watch" + operationIdSuffix() + "List", "watchlist", concat(LIST, pathParameters)));
            if (definition.namespaced()) {
                String name = "watch" + groupVersionName() + kind() + "ListForAllNamespaces";
                addOperation(watch + "/" + plural, watchOperation(name, "watchlist", LIST));
            }
        }
    }

    private Operation watchOperation(String name, String action, List<Parameter> parameters) {
        return new Operation(
                "get",
                name,
                action.equals("watchlist")
                        ? "watch individual changes to a list of " + kind()
                                + ". deprecated: use the 'watch' parameter with a list operation instead."
                        : "watch changes to an object of kind " + kind()
                                + ". deprecated: use the 'watch' parameter with a list operation instead,"
                                + " filtered to a single item with the 'fieldSelector' parameter.",
                action,
                definition.kind(),
                concat(parameters, PRETTY),
                null,
                withUnauthorizedResponse(response("200", "OK", WATCH_EVENT)),
                ANY_MEDIA_TYPE,
                streamingMediaTypes());
    }

    private Operation readOperation(
            String method, String name, String action, List<Parameter> parameters, String content, boolean streams) {
        return new Operation(
                method,
                name,
                action.equals("list")
                        ? (definition.allows("watch") && !definition.isCustomResource() ? "list or watch" : "list")
                                + " objects of kind " + kind()
                        : "read the specified " + kind(),
                action,
                definition.kind(),
                concat(parameters, PRETTY),
                null,
                withUnauthorizedResponse(response("200", "OK", content)),
                consumedMediaTypes(),
                streams ? streamingMediaTypes() : mediaTypes());
    }

    /**
     * @param subresource the subresource name; empty for the main resource
     */
    private Operation createOperation(
            String name, String subresource, GroupVersionKind kind, String content, List<Parameter> parameters) {
        List<Response> responses = withUnauthorizedResponse(
                response("200", "OK", content),
                response("201", "Created", content),
                response("202", "Accepted", content));
        String description = subresource.isEmpty()
                ? "create " + OperationNames.withArticle(kind.kind())
                : "create " + subresource + " of " + OperationNames.withArticle(kind());
        return writeOperation("post", name, description, "post", kind, content, parameters, responses);
    }

    private Operation replaceOperation(
            String name, String subresource, GroupVersionKind kind, String content, List<Parameter> parameters) {
        List<Response> responses =
                withUnauthorizedResponse(response("200", "OK", content), response("201", "Created", content));
        return writeOperation(
                "put", name, "replace " + describeTarget(subresource), "put", kind, content, parameters, responses);
    }

    private Operation writeOperation(
            String method,
            String name,
            String description,
            String action,
            GroupVersionKind kind,
            String content,
            List<Parameter> parameters,
            List<Response> responses) {
        return new Operation(
                method,
                name,
                description,
                action,
                kind,
                concat(parameters, PRETTY),
                new Body(content, true),
                responses,
                consumedMediaTypes(),
                mediaTypes());
    }

    private Operation patchOperation(
            String name, String subresource, GroupVersionKind kind, String content, List<Parameter> pathParameters) {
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
                concat(concat(PATCH, pathParameters), PRETTY),
                new Body(BuiltInDefinitions.PATCH_DEFINITION, true),
                definition.isCustomResource()
                        ? withUnauthorizedResponse(response("200", "OK", content))
                        : withUnauthorizedResponse(response("200", "OK", content), response("201", "Created", content)),
                consumes,
                mediaTypes());
    }

    private Operation deleteOperation(
            String name, String action, List<Parameter> parameters, List<Response> responses) {
        return new Operation(
                "delete",
                name,
                action.equals("delete")
                        ? "delete " + OperationNames.withArticle(kind())
                        : "delete collection of " + kind(),
                action,
                definition.kind(),
                concat(parameters, PRETTY),
                action.equals("deletecollection") && definition.isCustomResource()
                        ? null
                        : new Body(DELETE_OPTIONS, false),
                withUnauthorizedResponse(responses.toArray(Response[]::new)),
                consumedMediaTypes(),
                mediaTypes());
    }

    private List<String> mediaTypes() {
        return definition.isCustomResource()
                ? JSON_OR_YAML
                : List.of("application/json", "application/yaml", "application/vnd.kubernetes.protobuf");
    }

    private List<String> streamingMediaTypes() {
        return definition.isCustomResource()
                ? JSON_OR_YAML
                : List.of(
                        "application/json",
                        "application/yaml",
                        "application/vnd.kubernetes.protobuf",
                        "application/json;stream=watch",
                        "application/vnd.kubernetes.protobuf;stream=watch");
    }

    /** Returns the media types of request bodies, which are listed only for custom resources. */
    private List<String> consumedMediaTypes() {
        return definition.isCustomResource() ? JSON_OR_YAML : ANY_MEDIA_TYPE;
    }

    private static List<Response> withUnauthorizedResponse(Response... responses) {
        List<Response> all = new ArrayList<>(List.of(responses));
        all.add(response("401", "Unauthorized", ""));
        return all;
    }

    private static Response response(String code, String description, String content) {
        return new Response(code, description, content);
    }

    private void addOperation(String path, Operation operation) {
        paths.computeIfAbsent(path, unused -> new ArrayList<>()).add(operation);
    }

    private String groupVersionName() {
        return OperationNames.groupVersionIdPart(definition.groupVersion());
    }

    private String kind() {
        return definition.kind().kind();
    }

    private String describeTarget(String subresource) {
        return (subresource.isEmpty() ? "" : subresource + " of ") + "the specified " + kind();
    }

    private String scopedKind() {
        return (definition.namespaced() ? "Namespaced" : "") + kind();
    }

    private String operationIdSuffix() {
        return groupVersionName() + scopedKind();
    }
}
