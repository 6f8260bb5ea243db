package io.davit.apiserver.audit;

import io.davit.apiserver.request.RequestInfo;
import io.davit.registry.request.Caller;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One rule of a policy. Empty lists match everything. */
record AuditRule(
        RequestAuditConfig auditConfig,
        List<String> users,
        List<String> userGroups,
        List<String> verbs,
        List<GroupResources> resources,
        List<String> namespaces,
        List<String> nonResourceUrls) {

    private static final String WILDCARD = "*";

    /** The resources of one API group that a rule matches. */
    record GroupResources(String group, List<String> resources, List<String> resourceNames) {

        boolean matchesRequest(RequestInfo request) {
            if (!group.equals(request.group())) {
                return false;
            }
            return resources.isEmpty()
                    || ((resourceNames.isEmpty() || resourceNames.contains(request.name()))
                            && resources.stream().anyMatch(each -> matches(each, request)));
        }

        /**
         * A rule without a subresource matches only the resource itself: {@code pods} does not match {@code pods/log}.
         */
        private static boolean matches(String rule, RequestInfo request) {
            String subresource = request.subresource();
            String qualifiedResource =
                    subresource.isEmpty() ? request.resource() : request.resource() + "/" + subresource;
            return rule.equals(WILDCARD)
                    || rule.equals(qualifiedResource)
                    || rule.equals(request.resource() + "/*")
                    || (!subresource.isEmpty() && rule.equals("*/" + subresource));
        }
    }

    /**
     * @param user null for an unauthenticated request
     */
    boolean matches(@Nullable Caller user, RequestInfo request) {
        if (!users.isEmpty() && (user == null || !users.contains(user.name()))) {
            return false;
        }
        if (!userGroups.isEmpty() && (user == null || user.groups().stream().noneMatch(userGroups::contains))) {
            return false;
        }
        if (!verbs.isEmpty() && !verbs.contains(request.verb())) {
            return false;
        }
        if (!resources.isEmpty() || !namespaces.isEmpty()) {
            return request.resourceRequest()
                    && (namespaces.isEmpty() || namespaces.contains(request.namespace()))
                    && (resources.isEmpty() || resources.stream().anyMatch(each -> each.matchesRequest(request)));
        }
        return nonResourceUrls.isEmpty()
                || (!request.resourceRequest()
                        && nonResourceUrls.stream().anyMatch(each -> matchesPath(each, request.path())));
    }

    private static boolean matchesPath(String rule, String path) {
        return rule.endsWith(WILDCARD) ? path.startsWith(rule.substring(0, rule.length() - 1)) : rule.equals(path);
    }
}
