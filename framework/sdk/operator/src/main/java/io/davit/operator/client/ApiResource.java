package io.davit.operator.client;

import io.davit.operator.runtime.discovery.ServerResource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A resource that the API server offers.
 *
 * @param group empty for the core group
 * @param plural such as {@code deployments}
 * @param kind such as {@code Deployment}
 */
public record ApiResource(
        String group, String version, String plural, String kind, boolean namespaced, Set<String> verbs) {

    public ApiResource {
        verbs = Set.copyOf(verbs);
    }

    static ApiResource of(ServerResource served) {
        return new ApiResource(
                served.group(), served.version(), served.plural(), served.kind(), served.namespaced(), served.verbs());
    }

    /** Returns the group and version, such as {@code apps/v1}. */
    public String apiVersion() {
        return served().apiVersion();
    }

    /** Returns the path of the collection in a namespace, or in all namespaces if it is null. */
    public String path(@Nullable String namespace) {
        return served().path(namespace);
    }

    /** Returns the path of one object, with its name escaped. */
    public String path(@Nullable String namespace, String name) {
        return served().path(namespace, name);
    }

    /** Returns whether the resource supports all of these verbs. This says nothing about permissions. */
    public boolean supports(String... wanted) {
        return served().can(wanted);
    }

    private ServerResource served() {
        return new ServerResource(group, version, plural, kind, namespaced, verbs);
    }
}
