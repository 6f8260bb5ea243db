package io.davit.backup.capture;

import io.davit.backup.content.ObjectPath;
import io.davit.operator.client.ApiResource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One list request.
 *
 * @param namespace null for all namespaces and for cluster-scoped resources
 * @param labelSelector a label selector in query syntax; empty for all objects
 * @param name the name of a single object; null for all
 * @param explicit whether the user requested this resource by name, which disables the default exclusions
 * @param scope the namespaces whose objects are kept from the response; null for all
 */
record ListRequest(
        ApiResource resource,
        @Nullable String namespace,
        String labelSelector,
        @Nullable String name,
        boolean explicit,
        @Nullable NamespaceScope scope) {

    ListRequest(
            ApiResource resource, @Nullable String namespace, String labels, @Nullable String name, boolean explicit) {
        this(resource, namespace, labels, name, explicit, null);
    }

    /** Returns whether an object of the response belongs in the backup. */
    boolean includes(ObjectPath object) {
        String owner =
                object.resource().equals(SourceSelector.NAMESPACES_RESOURCE) ? object.name() : object.namespace();
        return (explicit || !DefaultExclusions.excludesObject(object))
                && (scope == null || owner == null || scope.contains(owner));
    }

    /**
     * @param extraQuery additional query parameters
     */
    String url(String extraQuery) {
        List<String> query = new ArrayList<>();
        if (!labelSelector.isEmpty()) {
            query.add("labelSelector=" + urlEncode(labelSelector));
        }
        if (name != null) {
            query.add("fieldSelector=" + urlEncode("metadata.name=" + name));
        }
        query.add(extraQuery);
        return resource.path(namespace) + "?" + String.join("&", query);
    }

    static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return ObjectPath.resource(resource) + (namespace == null ? "" : " in " + namespace);
    }
}
