package io.davit.operator.client;

import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.PathSegment;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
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

    /** Returns the resource that a model class declares. It sends no request, so the verbs are empty. */
    public static ApiResource of(Class<? extends HasMetadata> type) {
        Kind<?> kind = Kind.of(type);
        int slash = kind.apiVersion().indexOf('/');
        return new ApiResource(
                kind.apiVersion().substring(0, Math.max(slash, 0)),
                kind.apiVersion().substring(slash + 1),
                kind.plural(),
                kind.name(),
                kind.namespaced(),
                Set.of());
    }

    /** Returns whether a name can be a segment of a path. {@link #path(String, String)} rejects all others. */
    public static boolean isValidName(@Nullable String name) {
        return PathSegment.isValid(name);
    }

    static ApiResource of(ServerResource served) {
        return new ApiResource(
                served.group(), served.version(), served.plural(), served.kind(), served.namespaced(), served.verbs());
    }

    /** Returns the group and version, such as {@code apps/v1}. */
    public String apiVersion() {
        return toServerResource().apiVersion();
    }

    /** Returns the path of the collection in a namespace, or in all namespaces if it is null. */
    public String path(@Nullable String namespace) {
        return toServerResource().path(namespace);
    }

    /** Returns the path of one object, with its name escaped. */
    public String path(@Nullable String namespace, String name) {
        return toServerResource().path(namespace, name);
    }

    /** Returns whether the resource supports all of these verbs. This says nothing about permissions. */
    public boolean supports(String... desired) {
        return toServerResource().supportsVerbs(desired);
    }

    private ServerResource toServerResource() {
        return new ServerResource(group, version, plural, kind, namespaced, verbs);
    }
}
