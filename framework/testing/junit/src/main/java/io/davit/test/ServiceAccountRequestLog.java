package io.davit.test;

import io.davit.generator.rbac.PermissionAdvisor.Caller;
import io.davit.rbac.Action;
import io.davit.rbac.Rights;
import io.davit.rbac.usage.EverybodysRights;
import io.davit.rbac.usage.HeldRule;
import io.davit.rbac.usage.RightsInUse;
import io.davit.rbac.usage.UnusedRight;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records the requests of a test's operators: which permissions they used, and which requests were denied. */
final class ServiceAccountRequestLog {

    private final String watchedNamespace;
    private final Set<String> aliasNamespaces = ConcurrentHashMap.newKeySet();
    private final List<HeldRule> heldRules;
    private final RightsInUse permissionUsage;
    private final Queue<RejectedRbacWrite> rejectedWrites = new ConcurrentLinkedQueue<>();
    private final Set<Action.OnResource> ungrantedActions = ConcurrentHashMap.newKeySet();
    private final Set<Action.OnResource> deniedActions = new LinkedHashSet<>();
    private final Map<Action, Caller> callers = new ConcurrentHashMap<>();

    /** @param watchedNamespace the one that the operators watch */
    ServiceAccountRequestLog(String watchedNamespace, Collection<HeldRule> heldRules) {
        this.watchedNamespace = watchedNamespace;
        this.heldRules = List.copyOf(heldRules);
        this.permissionUsage = new RightsInUse(heldRules);
    }

    /** Counts requests in another, temporarily watched namespace as requests in the test's namespace. */
    void addNamespace(String other) {
        aliasNamespaces.add(other);
    }

    private Action.OnResource mapToWatchedNamespace(Action.OnResource action) {
        return aliasNamespaces.contains(action.namespace())
                ? new Action.OnResource(
                        action.verb(),
                        action.group(),
                        action.resource(),
                        action.subresource(),
                        watchedNamespace,
                        action.name(),
                        action.version(),
                        action.fieldSelector(),
                        action.labelSelector())
                : action;
    }

    /** Records the caller of a request that is about to be sent. */
    void recordCaller(Action.OnResource action, Caller caller) {
        callers.put(withoutVerb(mapToWatchedNamespace(action)), caller);
    }

    /** Records an allowed request, and returns false if no known permission covers it. */
    boolean recordAllowed(Action.OnResource resource) {
        Action.OnResource action = mapToWatchedNamespace(resource);
        if (permissionUsage.use(action)) {
            return true;
        }
        if (!EverybodysRights.allow(action)) {
            ungrantedActions.add(action);
        }
        return false;
    }

    /** Returns whether a known permission covers the action. */
    boolean isGranted(Action.OnResource action) {
        return permissionUsage.use(mapToWatchedNamespace(action));
    }

    /** Returns the allowed actions that no known permission covers. */
    Set<Action.OnResource> ungrantedActions() {
        return Set.copyOf(ungrantedActions);
    }

    /**
     * Records a denied request unless a known permission covers it. A covered request is denied only because its binding
     * is gone, as after a fault run.
     */
    synchronized void recordDenied(Action.OnResource action) {
        if (!isGranted(action)) {
            deniedActions.add(mapToWatchedNamespace(action));
        }
    }

    void recordRejected(RejectedRbacWrite write) {
        rejectedWrites.add(write);
    }

    /** Records privilege escalations as denied. This reads roles, so an interceptor must not call it. */
    void recordEscalations(Supplier<KubernetesClient> adminClient) {
        for (RejectedRbacWrite write = rejectedWrites.poll(); write != null; write = rejectedWrites.poll()) {
            write.findMissingPermission(permissionsFor(write.action()), adminClient.get())
                    .ifPresent(this::recordDenied);
        }
    }

    private Rights permissionsFor(Action.OnResource action) {
        String namespace = mapToWatchedNamespace(action).namespace();
        return new Rights(
                heldRules.stream()
                        .filter(held -> held.appliesIn(namespace))
                        .map(HeldRule::rule)
                        .toList(),
                "");
    }

    /** Returns the actions denied since the last call. */
    synchronized List<Action.OnResource> drainDenied() {
        List<Action.OnResource> drained = List.copyOf(deniedActions);
        deniedActions.clear();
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
        return permissionUsage.unused();
    }
}
