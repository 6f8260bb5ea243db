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
    private final Set<String> others = ConcurrentHashMap.newKeySet();
    private final RightsInUse rights;
    private final Set<Action.OnResource> beyond = ConcurrentHashMap.newKeySet();
    private final Set<Action.OnResource> refused = new LinkedHashSet<>();
    private final Map<Action, Caller> callers = new ConcurrentHashMap<>();

    /** @param namespace the one that the operators watch */
    AccountRequests(String namespace, Collection<HeldRule> rights) {
        this.namespace = namespace;
        this.rights = new RightsInUse(rights);
    }

    /** Counts requests in another, temporarily watched namespace as requests in the test's namespace. */
    void alsoIn(String other) {
        others.add(other);
    }

    private Action.OnResource atHome(Action.OnResource action) {
        return others.contains(action.namespace())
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
    void begun(Action.OnResource action, Caller by) {
        callers.put(object(atHome(action)), by);
    }

    /** Records an allowed request, and returns false if no known permission covers it. */
    boolean allowed(Action.OnResource asked) {
        Action.OnResource action = atHome(asked);
        if (rights.use(action)) {
            return true;
        }
        if (!EverybodysRights.allow(action)) {
            beyond.add(action);
        }
        return false;
    }

    /** Returns whether a known permission covers the action. */
    boolean isGranted(Action.OnResource action) {
        return rights.use(atHome(action));
    }

    /** Returns the allowed actions that no known permission covers. */
    Set<Action.OnResource> beyond() {
        return Set.copyOf(beyond);
    }

    synchronized void refused(Action.OnResource action) {
        refused.add(atHome(action));
    }

    /** Returns the actions denied since the last call. */
    synchronized List<Action.OnResource> takeRefused() {
        List<Action.OnResource> taken = List.copyOf(refused);
        refused.clear();
        return taken;
    }

    /** Returns the application code that sent the request, or null if only the framework did. */
    @Nullable
    Caller callerOf(Action.OnResource action) {
        return callers.get(object(action));
    }

    /** One request may need several verbs. */
    private static Action object(Action.OnResource action) {
        return new Action.OnResource(
                "", action.group(), action.resource(), action.subresource(), action.namespace(), action.name());
    }

    List<UnusedRight> unused() {
        return rights.unused();
    }
}
