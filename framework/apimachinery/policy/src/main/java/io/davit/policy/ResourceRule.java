package io.davit.policy;

import io.davit.model.GroupVersionResource;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Matches operations on resources, with {@code *} as a wildcard. {@code pods/*} matches a resource and all its
 * subresources, and {@code *} matches all resources but no subresources.
 *
 * @param resourceNames the object names; empty to match all
 */
public record ResourceRule(
        List<String> operations,
        List<String> groups,
        List<String> versions,
        List<String> resources,
        String scope,
        List<String> resourceNames) {

    private static final String WILDCARD = "*";

    static ResourceRule of(JsonNode rule) {
        return new ResourceRule(
                toStringList(rule.path("operations")),
                toStringList(rule.path("apiGroups")),
                toStringList(rule.path("apiVersions")),
                toStringList(rule.path("resources")),
                rule.path("scope").asString(WILDCARD),
                toStringList(rule.path("resourceNames")));
    }

    /** Returns whether the rule matches this operation and resource, regardless of the object's name. */
    public boolean matches(String operation, GroupVersionResource resource, String subresource, String namespace) {
        return containsOrWildcard(operations, operation)
                && containsOrWildcard(groups, resource.group())
                && containsOrWildcard(versions, resource.version())
                && matchesScope(resource, namespace)
                && matchesResource(resource.resource(), subresource);
    }

    private boolean matchesResource(String resource, String subresource) {
        for (String each : resources) {
            if (matchesResourcePattern(each, resource, subresource)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the rule can match the creation of a resource's objects. */
    public boolean matchesCreate(GroupVersionResource resource, boolean namespaced) {
        return matches("CREATE", resource, "", namespaced ? "any" : "");
    }

    boolean matchesName(String name) {
        return resourceNames.isEmpty() || resourceNames.contains(name);
    }

    /**
     * Returns whether the scope matches. A Namespace is cluster-scoped, although its requests carry its name as the
     * namespace.
     */
    private boolean matchesScope(GroupVersionResource resource, String namespace) {
        boolean cluster = namespace.isEmpty()
                || (resource.group().isEmpty() && resource.resource().equals("namespaces"));
        return switch (scope) {
            case "Namespaced" -> !cluster;
            case "Cluster" -> cluster;
            default -> scope.equals(WILDCARD);
        };
    }

    private static boolean matchesResourcePattern(String rule, String resource, String subresource) {
        int slash = rule.indexOf('/');
        String ruleResource = slash < 0 ? rule : rule.substring(0, slash);
        String ruleSubresource = slash < 0 ? "" : rule.substring(slash + 1);
        return (ruleResource.equals(WILDCARD) || ruleResource.equals(resource))
                && (ruleSubresource.equals(WILDCARD) || ruleSubresource.equals(subresource));
    }

    private static boolean containsOrWildcard(List<String> items, String desired) {
        return items.contains(WILDCARD) || items.contains(desired);
    }

    private static List<String> toStringList(JsonNode list) {
        List<String> values = new ArrayList<>();
        list.forEach(each -> values.add(each.asString("")));
        return List.copyOf(values);
    }
}
