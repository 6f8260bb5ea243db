package io.davit.test;

import io.davit.generator.rbac.PermissionAdvisor;
import io.davit.generator.rbac.PermissionAdvisor.Caller;
import io.davit.generator.rbac.PermissionAdvisor.DeniedRequest;
import io.davit.rbac.Action;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Formats denied requests, with one message per resource. */
final class DeniedRequests {

    /** Verbs that should be granted only for named objects, not for any role or signer. */
    private static final Set<String> NAMED_OBJECT_VERBS = Set.of("bind", "escalate", "approve", "sign");

    private DeniedRequests() {}

    /**
     * @throws MissingPermissionsError if any request of these operators was denied since the last call
     */
    static void assertNone(RunningOperators operators) {
        List<String> rejections = operators.describeDeniedRequests();
        if (!rejections.isEmpty()) {
            throw new MissingPermissionsError(rejections);
        }
    }

    /** The scope of one missing rule. */
    private record RuleScope(
            String group,
            String resource,
            String name,
            boolean outsideWatchedNamespaces,
            @Nullable Caller caller) {}

    /** Returns the resource name to which the rule should be restricted, or empty for all. */
    static String resourceNameOf(Action.OnResource action) {
        return NAMED_OBJECT_VERBS.contains(action.verb()) ? action.name() : "";
    }

    /** @param watchedNamespace the namespace that the operators watch */
    static List<String> describe(
            ServiceAccountRequestLog requests, Supplier<PermissionAdvisor> adviceSupplier, String watchedNamespace) {
        Map<RuleScope, List<String>> verbs = new LinkedHashMap<>();
        for (Action.OnResource each : requests.drainDenied()) {
            String resource =
                    each.subresource().isEmpty() ? each.resource() : each.resource() + "/" + each.subresource();
            boolean outsideWatchedNamespaces = !each.namespace().equals(watchedNamespace);
            RuleScope scope = new RuleScope(
                    each.group(), resource, resourceNameOf(each), outsideWatchedNamespaces, requests.callerOf(each));
            List<String> existing = verbs.computeIfAbsent(scope, ignored -> new ArrayList<>());
            if (!existing.contains(each.verb())) {
                existing.add(each.verb());
            }
        }
        List<String> messages = new ArrayList<>();
        verbs.forEach((scope, scopeVerbs) -> messages.add(adviceSupplier
                .get()
                .adviceFor(new DeniedRequest(
                        scopeVerbs,
                        scope.group(),
                        scope.resource(),
                        scope.name(),
                        scope.outsideWatchedNamespaces(),
                        scope.caller()))));
        return messages;
    }
}
