package io.davit.operator.runtime.discovery;

import io.davit.operator.runtime.api.PathSegment;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An API resource as reported by discovery.
 *
 * @param group empty for the core group
 * @param version the preferred version
 * @param plural such as {@code deployments}
 */
public record ServerResource(
        String group, String version, String plural, String kind, boolean namespaced, Set<String> verbs) {

    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /** {@code deployments.apps}; for the core group {@code pods.}, with a dot, as kube-controller-manager prints it. */
    public String groupResource() {
        return plural + "." + group;
    }

    /** Returns the collection path for a namespace, or for all namespaces if it is null. */
    public String path(@Nullable String namespace) {
        String root = group.isEmpty() ? "/api/" + version : "/apis/" + group + "/" + version;
        return root + (namespace != null && namespaced ? "/namespaces/" + PathSegment.encode(namespace) : "") + "/"
                + plural;
    }

    public String path(@Nullable String namespace, String name) {
        return path(namespace) + "/" + PathSegment.encode(name);
    }

    public boolean supportsVerbs(String... requiredVerbs) {
        return verbs.containsAll(Set.of(requiredVerbs));
    }
}
