package io.davit.app.console;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.rbac.Action;
import io.davit.registry.Registry;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Finds the namespaces that the console offers to a user who cannot list them. */
public final class UserNamespaces {

    private static final GroupVersionResource NAMESPACES_RESOURCE = new GroupVersionResource("", "v1", "namespaces");
    private static final int MAX_NAMESPACES = 50;

    private UserNamespaces() {}

    /** Returns the names of the first namespaces in which the user may list pods. */
    public static JsonNode list(Caller user, Registry registry) {
        StoredResource namespaces =
                registry.catalog().require(NAMESPACES_RESOURCE).storage();
        ArrayNode names = Json.array();
        namespaces.cache().list(namespaces.prefix()).objects().stream()
                .map(CachedObject::name)
                .filter(name -> registry.authorizer()
                        .decide(user, new Action.OnResource("list", "", "pods", "", name, ""))
                        .allowed())
                .limit(MAX_NAMESPACES)
                .forEach(names::add);
        return names;
    }
}
