package io.davit.app.permissions;

import io.davit.app.permissions.AuditedRequest.Outcome;
import io.davit.rbac.Action;
import io.davit.rbac.Rule;
import io.davit.rbac.usage.EverybodysRights;
import io.davit.rbac.usage.HeldRule;
import io.davit.rbac.usage.RightsInUse;
import io.davit.rbac.usage.UnusedRight;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Compares RBAC rules with requests to find missing and unused permissions. */
final class PermissionDiff {

    /** Caps the number of missing rules reported; a longer list would not be useful. */
    private static final int MAX_MISSING_PERMISSIONS = 1000;

    /**
     * Verbs that are only checked as part of another request, and so never appear in audit logs. The same applies to
     * {@code update} on finalizers.
     */
    private static final Set<String> UNAUDITED_VERBS =
            Set.of("bind", "escalate", "approve", "sign", "impersonate", "use");

    private static final Set<String> UPSERT_VERBS = Set.of("patch", "update");

    private final String user;
    private final RightsInUse usageTracker;
    private final Map<Rule, MissingPermission> missingByRule = new LinkedHashMap<>();
    private long requestCount;
    private String firstTimestamp = "";
    private String lastTimestamp = "";

    PermissionDiff(String user, Collection<HeldRule> usageTracker) {
        this.user = user;
        this.usageTracker = new RightsInUse(usageTracker);
    }

    /** Counts the requests for one missing permission. */
    static final class MissingPermission {

        private static final int MAX_NAMESPACES = 5;

        private final Set<String> namespaces = new TreeSet<>();
        private long requestCount;
        private long rejectedCount;

        private void add(Action action, boolean isRejected, boolean incrementCount) {
            requestCount += incrementCount ? 1 : 0;
            rejectedCount += incrementCount && isRejected ? 1 : 0;
            if (action instanceof Action.OnResource on && namespaces.size() < MAX_NAMESPACES) {
                namespaces.add(on.namespace());
            }
        }

        /** Returns the request count. A watch that is still open is not counted. */
        long requestCount() {
            return requestCount;
        }

        long rejectedCount() {
            return rejectedCount;
        }

        /** Returns the first few namespaces; an empty string means cluster scope. */
        Set<String> namespaces() {
            return namespaces;
        }
    }

    void add(AuditedRequest request) {
        if (!request.user().equals(user)) {
            return;
        }
        requestCount += request.complete() ? 1 : 0;
        firstTimestamp = firstTimestamp.isEmpty() || request.time().compareTo(firstTimestamp) < 0
                ? request.time()
                : firstTimestamp;
        lastTimestamp = request.time().compareTo(lastTimestamp) > 0 ? request.time() : lastTimestamp;
        Action action = request.action();
        recordRequest(action, request.outcome() == Outcome.FORBIDDEN, request.complete());
        boolean isUpsert = action instanceof Action.OnResource on
                && UPSERT_VERBS.contains(on.verb())
                && on.subresource().isEmpty();
        Action creation = action.withVerb("create");
        if (isUpsert && request.outcome() == Outcome.CREATED) {
            recordRequest(creation, false, true);
        } else if (isUpsert
                && request.outcome() == Outcome.REJECTED_AFTER_AUTHORIZATION
                && !usageTracker.use(creation)) {
            recordRequest(creation, true, true);
        }
    }

    private void recordRequest(Action action, boolean isRejected, boolean incrementCount) {
        if (usageTracker.use(action) || EverybodysRights.allow(action)) {
            return;
        }
        Rule exact = Rule.allowing(action);
        Rule desired = new Rule(exact.verbs(), exact.groups(), exact.resources(), List.of(), exact.paths());
        if (missingByRule.containsKey(desired) || missingByRule.size() < MAX_MISSING_PERMISSIONS) {
            missingByRule
                    .computeIfAbsent(desired, any -> new MissingPermission())
                    .add(action, isRejected, incrementCount);
        }
    }

    /** Returns the number of requests by the user. */
    long requestCount() {
        return requestCount;
    }

    /** Returns the time of the first request, or an empty string if unknown. */
    String firstTimestamp() {
        return firstTimestamp;
    }

    String lastTimestamp() {
        return lastTimestamp;
    }

    /** Returns the permissions that requests needed but no rule grants, one entry per verb and resource. */
    Map<Rule, MissingPermission> missingPermissions() {
        return missingByRule;
    }

    /**
     * Returns the granted permissions that no request needed. Rules without a source are inherited from groups and are
     * not reported.
     */
    List<UnusedRight> unusedPermissions() {
        return usageTracker.unused().stream()
                .filter(each -> !each.held().source().isEmpty())
                .map(PermissionDiff::withoutUnauditedVerbs)
                .filter(each -> !each.verbs().isEmpty())
                .toList();
    }

    /** Removes the verbs whose use an audit log cannot show. */
    private static UnusedRight withoutUnauditedVerbs(UnusedRight unused) {
        List<String> auditedVerbs = unused.verbs().stream()
                .filter(verb ->
                        !UNAUDITED_VERBS.contains(verb) && !unused.resource().endsWith("/finalizers"))
                .toList();
        return new UnusedRight(unused.held(), unused.group(), unused.resource(), auditedVerbs);
    }
}
