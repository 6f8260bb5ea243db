package io.davit.backup.content;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.operator.client.ApiResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The path of an object in a run, such as {@code objects/apps/v1/deployments/shop/web}. The core group is written as
 * {@code core}, and cluster-scoped objects have no namespace segment.
 *
 * @param group empty for the core group
 * @param plural such as {@code deployments}
 */
public record ObjectPath(
        String group,
        String version,
        String plural,
        @Nullable String namespace,
        String name) {

    /** The prefix of all object paths. */
    public static final String ROOT_PREFIX = "objects/";

    private static final String CORE_GROUP_SEGMENT = "core";

    /** Matches a group, version, resource or namespace. */
    private static final Pattern SEGMENT_PATTERN = Pattern.compile("[a-z0-9][a-z0-9.-]*");

    public static ObjectPath of(ApiResource resource, @Nullable String namespace, String name) {
        return new ObjectPath(resource.group(), resource.version(), resource.plural(), namespace, name);
    }

    public static ObjectPath of(HasMetadata object) {
        return new ObjectPath(
                HasMetadata.getGroup(object.getClass()),
                HasMetadata.getVersion(object.getClass()),
                object.getPlural(),
                object.getMetadata().getNamespace(),
                object.getMetadata().getName());
    }

    /**
     * Parses an object path; empty for any other path. Backups are untrusted, so segments are validated to prevent path
     * traversal in API URLs.
     */
    public static Optional<ObjectPath> parse(String path) {
        String[] parts = path.split("/", -1);
        if (!path.startsWith(ROOT_PREFIX) || parts.length < 5 || parts.length > 6) {
            return Optional.empty();
        }
        String name = parts[parts.length - 1];
        if (name.isEmpty()
                || name.equals(".")
                || name.equals("..")
                || !Stream.of(parts)
                        .limit(parts.length - 1)
                        .allMatch(part -> SEGMENT_PATTERN.matcher(part).matches())) {
            return Optional.empty();
        }
        String group = parts[1].equals(CORE_GROUP_SEGMENT) ? "" : parts[1];
        String namespace = parts.length == 6 ? parts[4] : null;
        return Optional.of(new ObjectPath(group, parts[2], parts[3], namespace, name));
    }

    public String path() {
        return ROOT_PREFIX + (group.isEmpty() ? CORE_GROUP_SEGMENT : group) + "/" + version + "/" + plural + "/"
                + (namespace == null ? "" : namespace + "/") + name;
    }

    /** Returns the group-qualified resource name, such as {@code deployments.apps} or {@code secrets}. */
    public String resource() {
        return resource(group, plural);
    }

    /** Returns the group-qualified resource name, such as {@code deployments.apps} or {@code secrets}. */
    public static String resource(ApiResource resource) {
        return resource(resource.group(), resource.plural());
    }

    private static String resource(String group, String plural) {
        return group.isEmpty() ? plural : plural + "." + group;
    }

    /** Returns this path with another namespace. */
    public ObjectPath withNamespace(@Nullable String other) {
        return new ObjectPath(group, version, plural, other, name);
    }

    /** Returns this path with another name. */
    public ObjectPath withName(String other) {
        return new ObjectPath(group, version, plural, namespace, other);
    }

    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /** Returns the API path of the object's collection in its namespace. */
    public String listUrl() {
        return (group.isEmpty() ? "/api/" : "/apis/") + apiVersion()
                + (namespace == null ? "" : "/namespaces/" + namespace) + "/" + plural;
    }

    /** Returns the API path of the object. */
    public String url() {
        return listUrl() + "/" + URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    /**
     * Returns the path of the exported file: {@code namespaces/shop/deployments.apps/web.yaml}, or {@code cluster/…}
     * for a cluster-scoped object.
     */
    public String exportFilePath() {
        return (namespace == null ? "cluster" : "namespaces/" + namespace) + "/" + resource() + "/" + name + ".yaml";
    }

    /** Returns the form used in messages, such as {@code deployments.apps/shop/web}. */
    @Override
    public String toString() {
        return resource() + "/" + (namespace == null ? "" : namespace + "/") + name;
    }
}
