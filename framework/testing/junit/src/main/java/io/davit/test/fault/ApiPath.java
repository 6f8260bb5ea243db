package io.davit.test.fault;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parsed path of an object or a collection.
 *
 * @param namespace null for cluster-scoped kinds and for all namespaces
 * @param resource the plural resource name, such as {@code secrets}
 * @param name empty for a collection
 * @param subresource the subresource, or empty
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-uris">Resource URIs</a>
 */
record ApiPath(String apiVersion, @Nullable String namespace, String resource, String name, String subresource) {

    /** Returns null for a non-resource path such as {@code /version}. */
    static @Nullable ApiPath parse(String path) {
        List<String> segments = Arrays.stream(path.split("/"))
                .filter(segment -> !segment.isEmpty())
                .toList();
        String root = segments.isEmpty() ? "" : segments.getFirst();
        int group = root.equals("api") ? 2 : root.equals("apis") ? 3 : Integer.MAX_VALUE;
        if (segments.size() <= group) {
            return null;
        }
        String apiVersion = String.join("/", segments.subList(1, group));
        List<String> rest = segments.subList(group, segments.size());
        // A Namespace has only the subresources status and finalize.
        boolean inNamespace = rest.size() > 2
                && rest.getFirst().equals("namespaces")
                && !List.of("status", "finalize").contains(rest.get(2));
        List<String> object = inNamespace ? rest.subList(2, rest.size()) : rest;
        return new ApiPath(
                apiVersion,
                inNamespace ? rest.get(1) : null,
                object.getFirst(),
                object.size() > 1 ? object.get(1) : "",
                object.size() > 2 ? String.join("/", object.subList(2, object.size())) : "");
    }
}
