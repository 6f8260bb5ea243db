package io.davit.apiserver.request;

import io.davit.apiserver.status.Statuses;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Subresource;
import io.davit.model.error.ApiException;
import java.util.Set;

/**
 * Checks that a path exists and supports the request's method. Built-in resources are matched against exact paths, as
 * in upstream's router. Custom resources are matched leniently, from the {@link RequestInfo}.
 */
public final class Routing {

    private static final Set<String> ALL_NAMESPACES_VERBS = Set.of("list", "watch");
    private static final String INVALID_NAME_MESSAGE_PREFIX = "Name parameter invalid: ";

    private Routing() {}

    /** Throws the 404 or 405 of upstream's router if no route matches, or 400 for an invalid name. */
    public static void checkBuiltInRoute(String method, ResourcePath path, ResourceDefinition definition) {
        Set<String> verbs = path.watch() ? watchVerbs(path, definition) : allowedVerbs(path, definition);
        if (verbs.isEmpty()) {
            throw Statuses.pathNotFound();
        }
        boolean proxied = "proxy".equals(path.subresource()) && (method.equals("HEAD") || method.equals("OPTIONS"));
        if (!proxied && !verbs.contains(verbOf(method, path))) {
            throw Statuses.methodNotAllowed();
        }
        if ("".equals(path.namespace()) && (path.name() != null || !method.equals("GET"))) {
            throw ApiException.badRequest("Namespace parameter required.");
        }
        if (path.name() != null) {
            checkName(path.name());
        }
    }

    /**
     * Throws the errors of upstream's custom resource handler. Returns false if that handler would not serve the
     * request.
     */
    public static boolean checkCustomResourceRoute(RequestInfo request, ResourceDefinition definition) {
        boolean inNamespace = !request.namespace().isEmpty();
        if (definition.namespaced() ? !inNamespace && !ALL_NAMESPACES_VERBS.contains(request.verb()) : inNamespace) {
            return false;
        }
        String subresourceName = request.subresource();
        Subresource subresource = subresourceName.isEmpty() ? null : definition.subresource(subresourceName);
        if (!subresourceName.isEmpty() && subresource == null) {
            throw ApiException.notFound(definition.groupResource(), request.name());
        }
        Set<String> verbs = subresource == null ? definition.verbs() : subresource.verbs();
        if (!verbs.contains(request.verb())) {
            throw ApiException.methodNotSupported(definition.groupResource(), request.verb());
        }
        if (Set.of("get", "update", "patch", "delete").contains(request.verb())) {
            if (request.name().isEmpty()) {
                throw ApiException.badRequest("name must be provided");
            }
            checkName(request.name());
        }
        return true;
    }

    private static Set<String> allowedVerbs(ResourcePath path, ResourceDefinition definition) {
        boolean inNamespace = path.namespace() != null;
        if (path.name() == null) {
            if (inNamespace && !definition.namespaced()) {
                return Set.of();
            }
            if (!definition.verbs().contains("list") && !definition.verbs().contains("create")) {
                return Set.of();
            }
            boolean allNamespaces = definition.namespaced() && !inNamespace;
            return allNamespaces && !definition.supportsVerb("list")
                    ? Set.of()
                    : collectionVerbs(definition, allNamespaces);
        }
        if (inNamespace != definition.namespaced()) {
            return Set.of();
        }
        if (path.subresource() != null) {
            Subresource subresource = definition.subresource(path.subresource());
            if (subresource == null
                    || (path.remainingPath() != null && !subresource.name().equals("proxy"))) {
                return Set.of();
            }
            return subresource.verbs();
        }
        Set<String> verbs = new java.util.TreeSet<>(definition.verbs());
        verbs.retainAll(Set.of("get", "update", "patch", "delete"));
        return verbs;
    }

    private static Set<String> collectionVerbs(ResourceDefinition definition, boolean allNamespaces) {
        Set<String> verbs = new java.util.TreeSet<>(definition.verbs());
        verbs.retainAll(allNamespaces ? Set.of("list") : Set.of("list", "create", "deletecollection"));
        return verbs;
    }

    private static Set<String> watchVerbs(ResourcePath path, ResourceDefinition definition) {
        boolean scopeFits =
                path.namespace() == null ? path.name() == null || !definition.namespaced() : definition.namespaced();
        boolean exists = definition.supportsVerb("watch") && path.subresource() == null && scopeFits;
        return exists ? Set.of("list", "get") : Set.of();
    }

    private static String verbOf(String method, ResourcePath path) {
        boolean collection = path.name() == null;
        return switch (method) {
            case "GET" -> collection ? "list" : "get";
            case "POST" -> "create";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> collection ? "deletecollection" : "delete";
            default -> "";
        };
    }

    private static void checkName(String name) {
        if (name.isEmpty()) {
            throw ApiException.badRequest("name must be provided");
        }
        if (name.equals(".") || name.equals("..")) {
            throw ApiException.badRequest(INVALID_NAME_MESSAGE_PREFIX + "\"" + name + "\": may not be '" + name + "'");
        }
        for (String forbidden : new String[] {"/", "%"}) {
            if (name.contains(forbidden)) {
                throw ApiException.badRequest(
                        INVALID_NAME_MESSAGE_PREFIX + "\"" + name + "\": may not contain '" + forbidden + "'");
            }
        }
    }
}
