package io.davit.console;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.rbac.Action;
import io.davit.registry.Registry;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Finds the namespaces that the console offers to a user who cannot list them. */
final class UserNamespaces {

    private static final GroupVersionResource NAMESPACES_RESOURCE = new GroupVersionResource("", "v1", "namespaces");
    private static final GroupResource PODS_RESOURCE = new GroupResource("", "pods");
    private static final int MAX_NAMESPACES = 50;

    private UserNamespaces() {}

    /**
     * Returns the names of the first namespaces in which the user may list pods or a custom resource. A permission for
     * all namespaces singles out none, so it reveals no name.
     */
    static JsonNode list(Caller user, Registry registry, Predicate<ResourceDefinition> served) {
        List<GroupResource> resources = registry.catalog().all().stream()
                .map(ServedVersion::definition)
                .filter(each -> each.namespaced() && served.test(each))
                .filter(each -> each.isCustomResource() || each.groupResource().equals(PODS_RESOURCE))
                .map(ResourceDefinition::groupResource)
                .distinct()
                .filter(resource -> !mayList(user, resource, "", registry))
                .toList();
        StoredResource namespaces =
                registry.catalog().require(NAMESPACES_RESOURCE).storage();
        ArrayNode names = Json.array();
        namespaces.cache().list(namespaces.prefix()).objects().stream()
                .map(CachedObject::name)
                .filter(name -> resources.stream().anyMatch(resource -> mayList(user, resource, name, registry)))
                .limit(MAX_NAMESPACES)
                .forEach(names::add);
        return names;
    }

    private static boolean mayList(Caller user, GroupResource resource, String namespace, Registry registry) {
        return registry.authorizer()
                .decide(user, new Action.OnResource("list", resource.group(), resource.resource(), "", namespace, ""))
                .allowed();
    }
}
