package io.davit.test;

import io.davit.generator.rbac.Remedy.Caller;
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

/** What the operators of a test asked for as their account: which of its rights they used, and what they were refused. */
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

    /** The same operators watch another namespace for a while: what they do there counts as done in their own. */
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

    /** Somebody is about to ask for this. */
    void begun(Action.OnResource action, Caller by) {
        callers.put(object(atHome(action)), by);
    }

    /** Notes a request that was allowed; false if none of the known rights is the reason. */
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

    /** Whether one of the known rights is for this. */
    boolean isGranted(Action.OnResource action) {
        return rights.use(atHome(action));
    }

    /** What was allowed for other reasons than the known rights. */
    Set<Action.OnResource> beyond() {
        return Set.copyOf(beyond);
    }

    synchronized void refused(Action.OnResource action) {
        refused.add(atHome(action));
    }

    /** What was refused since the last call. */
    synchronized List<Action.OnResource> takeRefused() {
        List<Action.OnResource> taken = List.copyOf(refused);
        refused.clear();
        return taken;
    }

    /** Who in the application asked for it; null if nobody did but the operators' framework. */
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
