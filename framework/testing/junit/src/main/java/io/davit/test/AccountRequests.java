package io.davit.test;

import io.davit.generator.rbac.PermissionAdvice.Caller;
import io.davit.rbac.Action;
import io.davit.rbac.usage.EverybodysRights;
import io.davit.rbac.usage.HeldRule;
import io.davit.rbac.usage.RightsInUse;
import io.davit.rbac.usage.UnusedRight;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Records the requests of a test's operators: which permissions they used, and which requests were denied. */
final class AccountRequests {

    private final String namespace;
    private final Set<String> otherNamespaces = ConcurrentHashMap.newKeySet();
    private final RightsInUse permissions;
    private final Set<Action.OnResource> ungranted = ConcurrentHashMap.newKeySet();
    private final Set<Action.OnResource> denied = new LinkedHashSet<>();
    private final Map<Action, Caller> callers = new ConcurrentHashMap<>();

    /** @param namespace the one that the operators watch */
    AccountRequests(String namespace, Collection<HeldRule> permissions) {
        this.namespace = namespace;
        this.permissions = new RightsInUse(permissions);
    }

    /** Counts requests in another, temporarily watched namespace as requests in the test's namespace. */
    void addNamespace(String other) {
        otherNamespaces.add(other);
    }

    private Action.OnResource inDefaultNamespace(Action.OnResource action) {
        return otherNamespaces.contains(action.namespace())
                ? new Action.OnResource(
                        action.verb(),
                        action.group(),
                        action.resource(),
                        action.subresource(),
                        namespace,
                        action.name(),
                        action.version(),
                        action.fieldSelector(),
                        action.labelSelector())
                : action;
    }

    /** Records the caller of a request that is about to be sent. */
    void recordCaller(Action.OnResource action, Caller caller) {
        callers.put(withoutVerb(inDefaultNamespace(action)), caller);
    }

    /** Records an allowed request, and returns false if no known permission covers it. */
    boolean recordAllowed(Action.OnResource resource) {
        Action.OnResource action = inDefaultNamespace(resource);
        if (permissions.use(action)) {
            return true;
        }
        if (!EverybodysRights.allow(action)) {
            ungranted.add(action);
        }
        return false;
    }

    /** Returns whether a known permission covers the action. */
    boolean isGranted(Action.OnResource action) {
        return permissions.use(inDefaultNamespace(action));
    }

    /** Returns the allowed actions that no known permission covers. */
    Set<Action.OnResource> ungranted() {
        return Set.copyOf(ungranted);
    }

    synchronized void recordDenied(Action.OnResource action) {
        denied.add(inDefaultNamespace(action));
    }

    /** Returns the actions denied since the last call. */
    synchronized List<Action.OnResource> drainDenied() {
        List<Action.OnResource> drained = List.copyOf(denied);
        denied.clear();
        return drained;
    }

    /** Returns the application code that sent the request, or null if only the framework did. */
    @Nullable
    Caller callerOf(Action.OnResource action) {
        return callers.get(withoutVerb(action));
    }

    /** One request may need several verbs. */
    private static Action withoutVerb(Action.OnResource action) {
        return new Action.OnResource(
                "", action.group(), action.resource(), action.subresource(), action.namespace(), action.name());
    }

    List<UnusedRight> unusedPermissions() {
        return permissions.unused();
    }
}
