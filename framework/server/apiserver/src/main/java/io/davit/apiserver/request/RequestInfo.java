package io.davit.apiserver.request;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.rbac.Action;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springframework.web.util.UriUtils;

/**
 * The attributes of a request for authorization, audit and admission, like {@code RequestInfo} in k8s.io/apiserver.
 * Absent parts are empty strings.
 *
 * <p>Parsing is deliberately lenient: any sufficiently long path under {@code /api} or {@code /apis} is a resource
 * request, even if the resource does not exist, so that an unusual spelling cannot bypass a rule. {@link ResourcePath}
 * and the router decide which paths are served.
 *
 * @param resourceRequest whether the path names a resource; if not, only {@code path} and {@code verb} (the lowercase
 *     method) are meaningful
 * @param path the decoded path
 * @param verb get, list, watch, create, update, patch, delete, deletecollection, proxy; empty for methods without one
 * @param apiPrefix {@code api} or {@code apis}
 * @param namespace also set for the namespace itself: {@code /api/v1/namespaces/x}
 * @param name also set for a list or watch whose field selector requires one {@code metadata.name}
 * @param fieldSelector the unparsed selector of a list, watch or deletecollection
 * @param labelSelector the unparsed selector of a list, watch or deletecollection
 * @param parts the resource, name, subresource and any further segments
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/">Authorization overview, request
 *     verbs</a>
 */
public record RequestInfo(
        boolean resourceRequest,
        String path,
        String verb,
        String apiPrefix,
        String group,
        String version,
        String namespace,
        String resource,
        String subresource,
        String name,
        String fieldSelector,
        String labelSelector,
        List<String> parts) {

    private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");
    private static final Set<String> PATH_VERBS = Set.of("proxy", "watch");

    private static final Set<String> LONG_RUNNING_VERBS = Set.of("watch", "proxy");
    private static final Set<String> LONG_RUNNING_SUBRESOURCES =
            Set.of("attach", "exec", "log", "portforward", "proxy");

    public RequestInfo {
        parts = List.copyOf(parts);
    }

    /** Parses a request from its method, its raw path (percent-encoded, without the query) and its query. */
    public static RequestInfo parse(String method, String rawPath, Query query) {
        String path;
        try {
            path = UriUtils.decode(rawPath, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException ignored) {
            throw ApiException.badRequest("the path has an invalid percent-encoding");
        }
        return of(method, path, query);
    }

    /** Parses a request whose path is already decoded. */
    public static RequestInfo of(String method, String path, Query query) {
        List<String> parts = ResourcePath.split(path);
        if (parts.size() < 3) {
            return nonResource(method, path);
        }
        String prefix = parts.getFirst();
        boolean grouped = prefix.equals("apis");
        if (!grouped && !prefix.equals("api") || grouped && parts.size() < 4) {
            return nonResource(method, path);
        }
        String group = grouped ? parts.get(1) : "";
        String version = parts.get(grouped ? 2 : 1);
        List<String> rest = parts.subList(grouped ? 3 : 2, parts.size());

        String verb = verbForMethod(method);
        if (PATH_VERBS.contains(rest.getFirst())) {
            if (rest.size() < 2) {
                throw ApiException.badRequest("unable to determine kind and namespace from url, " + path);
            }
            verb = rest.getFirst();
            rest = rest.subList(1, rest.size());
        }
        String namespace = "";
        if (rest.getFirst().equals("namespaces") && rest.size() > 1) {
            namespace = rest.get(1);
            if (rest.size() > 2 && !NAMESPACE_SUBRESOURCES.contains(rest.get(2))) {
                rest = rest.subList(2, rest.size());
            }
        }
        String resource = rest.getFirst();
        String name = rest.size() > 1 ? rest.get(1) : "";
        String subresource = rest.size() > 2 && !verb.equals("proxy") ? rest.get(2) : "";
        boolean hasSelectors = false;
        if (name.isEmpty() && verb.equals("get")) {
            verb = query.booleanValue("watch") ? "watch" : "list";
            name = NameFieldSelector.extractName(query);
            hasSelectors = true;
        } else if (name.isEmpty() && verb.equals("delete")) {
            verb = "deletecollection";
            hasSelectors = true;
        }
        return new RequestInfo(
                true,
                path,
                verb,
                prefix,
                group,
                version,
                namespace,
                resource,
                subresource,
                name,
                hasSelectors ? query.firstValue("fieldSelector") : "",
                hasSelectors ? query.firstValue("labelSelector") : "",
                rest);
    }

    private static RequestInfo nonResource(String method, String path) {
        return new RequestInfo(
                false, path, method.toLowerCase(Locale.ROOT), "", "", "", "", "", "", "", "", "", List.of());
    }

    private static String verbForMethod(String method) {
        return switch (method) {
            case "POST" -> "create";
            case "GET", "HEAD" -> "get";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> "delete";
            default -> "";
        };
    }

    /** Returns the action to authorize. */
    public Action toAction() {
        return resourceRequest
                ? new Action.OnResource(
                        verb, group, resource, subresource, namespace, name, version, fieldSelector, labelSelector)
                : new Action.OnPath(verb, path);
    }

    public GroupVersionResource groupVersionResource() {
        return new GroupVersionResource(group, version, resource);
    }

    /** Returns whether the request is long-running, and so exempt from the request timeout. */
    public boolean isLongRunning() {
        return LONG_RUNNING_VERBS.contains(verb) || LONG_RUNNING_SUBRESOURCES.contains(subresource);
    }

    /** Returns whether the request is read-only: get, list, watch, or a GET or HEAD of a non-resource path. */
    public boolean isReadOnly() {
        return switch (verb) {
            case "get", "list", "watch", "head", "options" -> true;
            default -> false;
        };
    }
}
