package io.davit.admin.history;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** An API resource returned by discovery. */
record DiscoveredResource(String group, String version, String plural, String kind, boolean namespaced) {

    /** Returns the qualified name as kubectl prints it, such as {@code deployments.apps}. */
    String qualifiedName() {
        return group.isEmpty() ? plural : plural + "." + group;
    }

    /** Returns the collection path. The namespace is ignored for cluster-scoped resources. */
    String collectionPath(String namespace) {
        String root = group.isEmpty() ? "/api/" + version : "/apis/" + group + "/" + version;
        return root + (namespaced ? "/namespaces/" + encodePathSegment(namespace) : "") + "/" + plural;
    }

    String objectPath(String namespace, String name) {
        return collectionPath(namespace) + "/" + encodePathSegment(name);
    }

    /** Returns whether the objects' values must be redacted. */
    boolean isSecret() {
        return group.isEmpty() && plural.equals("secrets");
    }

    static String encodePathSegment(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
