package io.davit.admission.resource;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.resource.Readiness.Reason;
import io.davit.admission.verdict.ActivePolicies;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyResources;
import io.davit.admission.verdict.PolicySet;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.operator.client.ClusterClient;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Activates the cluster's ValidatingPolicy, MutatingPolicy and PolicyException resources in addition to the configured
 * policies, and reports the result in their status. A resource is activated only after the objects that it reads have
 * been cached.
 */
public final class PolicyController implements AutoCloseable {

    private static final Map<GroupVersionKind, String> PLURALS_BY_KIND = Map.of(
            PolicyResources.VALIDATING_KIND, "validatingpolicies",
            PolicyResources.MUTATING_KIND, "mutatingpolicies",
            PolicyException.KIND, "policyexceptions");
    private static final List<GroupVersionKind> KINDS =
            List.of(PolicyResources.VALIDATING_KIND, PolicyResources.MUTATING_KIND, PolicyException.KIND);

    private final PolicySet configuredPolicies;
    private final ActivePolicies activePolicies;
    private final Function<Manifest, PolicySet> compiler;
    private final WatchedObjects referencedObjects;
    private final WatchedObjects policyResourceCache;
    private final StatusWriter statusWriter;
    private final Map<String, PolicyResourceState> resourceStates = new HashMap<>();
    private final PolicyDiagnostics diagnostics;
    private final FailurePolicy failurePolicy;
    private final Clock clock;
    private List<PolicySet> activatedPolicies = List.of();
    private volatile Runnable listener = () -> {};
    private volatile WebhookState webhookState = new WebhookState.Unknown();
    private volatile Set<RequiredObjects> evictedObjects = Set.of();
    private volatile Set<RequiredObjects> staleObjects = Set.of();
    private volatile int notReadyCount;

    /**
     * @param activePolicies initially the configured policies
     * @param compiler validates and compiles one resource
     * @param referencedObjects the cache of the objects that policies read
     */
    public PolicyController(
            ClusterClient api,
            ActivePolicies activePolicies,
            Function<Manifest, PolicySet> compiler,
            WatchedObjects referencedObjects,
            PolicyDiagnostics diagnostics,
            FailurePolicy failurePolicy,
            Clock clock) {
        this.clock = clock;
        this.diagnostics = diagnostics;
        this.failurePolicy = failurePolicy;
        this.configuredPolicies = activePolicies.get();
        this.activePolicies = activePolicies;
        this.compiler = compiler;
        this.referencedObjects = referencedObjects;
        this.policyResourceCache = new WatchedObjects(api, Long.MAX_VALUE, clock);
        this.statusWriter = new StatusWriter(api, PLURALS_BY_KIND, clock);
    }

    /** Registers a listener for changes that require a call to {@link #reconcile}. */
    public void onChange(Runnable listener) {
        this.listener = listener;
        policyResourceCache.onChange(listener);
    }

    /** Calls the listener if the state of the webhooks or of the cache has changed since the last call. */
    public void notifyIfChanged(WebhookState state) {
        Set<RequiredObjects> current =
                Set.copyOf(referencedObjects.knownObjects().evicted());
        Set<RequiredObjects> stale = referencedObjects.staleWatches().keySet();
        if (!state.equals(webhookState) || !current.equals(evictedObjects) || !stale.equals(staleObjects)) {
            staleObjects = stale;
            webhookState = state;
            evictedObjects = current;
            listener.run();
        }
    }

    /** Returns the cache of the policy resources themselves. */
    public WatchedObjects resourceCache() {
        return policyResourceCache;
    }

    /** Returns the number of resources that are not ready. */
    public int notReadyCount() {
        return notReadyCount;
    }

    /**
     * Activates the current resources. A cluster without the CRDs has none.
     *
     * @throws ClusterReader.RequestFailedException if the resources cannot be watched
     */
    public synchronized void reconcile() {
        List<ObjectNode> all = watchAndListResources();
        Set<String> uids = all.stream().map(each -> Meta.of(each).uid()).collect(Collectors.toSet());
        resourceStates.keySet().retainAll(uids);
        statusWriter.retainUids(uids);
        all.stream()
                .filter(each -> !hasNameConflict(each))
                .forEach(each -> getOrCreateResourceState(each).update(each));
        List<PolicySet> loaded = all.stream()
                .map(each -> getOrCreateResourceState(each).policies())
                .filter(Objects::nonNull)
                .toList();
        if (!loaded.equals(activatedPolicies)) {
            activatedPolicies = loaded;
            activePolicies.set(configuredPolicies.mergedWith(loaded));
            referencedObjects.stopWatchesExcept(activePolicies.get().requiredObjects());
        }
        Set<String> policies = activePolicies.get().policyNames();
        WebhookState state = webhookState;
        int unready = 0;
        for (ObjectNode each : all) {
            Optional<Readiness> readiness = computeReadiness(each, policies, state);
            readiness.ifPresent(computed -> statusWriter.write(
                    each, computed, getOrCreateResourceState(each).lastValidRevision(each)));
            unready += readiness.map(Readiness::isReady).orElse(true) ? 0 : 1;
        }
        notReadyCount = unready;
    }

    private List<ObjectNode> watchAndListResources() {
        policyResourceCache.watch(
                KINDS.stream().map(kind -> new RequiredObjects(kind, "")).toList());
        return KINDS.stream()
                .flatMap(kind -> policyResourceCache.knownObjects().all(kind).stream())
                .toList();
    }

    private PolicyResourceState getOrCreateResourceState(ObjectNode resource) {
        return resourceStates.computeIfAbsent(
                Meta.of(resource).uid(),
                uid -> new PolicyResourceState(compiler, this::cacheObjectsOf, failurePolicy == FailurePolicy.Fail));
    }

    private void cacheObjectsOf(PolicySet compiled) {
        referencedObjects.watch(configuredPolicies.mergedWith(List.of(compiled)).requiredObjects());
        referencedObjects.watchIfPossible(compiled.optionalObjects());
    }

    private boolean hasNameConflict(ObjectNode resource) {
        GroupVersionKind kind = Manifest.kindOf(resource);
        String name = Meta.of(resource).name();
        if (kind.equals(PolicyException.KIND)) {
            return configuredPolicies.exceptions().stream()
                    .anyMatch(each -> each.name().equals(name));
        }
        return kind.equals(PolicyResources.VALIDATING_KIND)
                ? configuredPolicies.validatingConstraints().containsKey(name)
                : configuredPolicies.mutatingPolicies().stream()
                        .anyMatch(each -> each.name().equals(name));
    }

    /** Returns empty until it is known whether a loaded policy is enforced. */
    private Optional<Readiness> computeReadiness(ObjectNode resource, Set<String> policies, WebhookState state) {
        Readiness loaded = computeReadinessFromLoadResult(resource, policies);
        PolicySet resourcePolicies = getOrCreateResourceState(resource).policies();
        if (resourcePolicies == null
                || !loaded.isReady()
                || Manifest.kindOf(resource).equals(PolicyException.KIND)) {
            return Optional.of(loaded);
        }
        return switch (state) {
            case WebhookState.Unknown _ -> Optional.empty();
            case WebhookState.Unavailable(String reason) ->
                Optional.of(new Readiness(Reason.WebhookUnavailable, "Not evaluated on admission: " + reason));
            case WebhookState.Available _ ->
                Optional.of(diagnostics.diagnose(resource, resourcePolicies, configuredPolicies));
            case WebhookState.Disabled _ -> {
                Readiness diagnosed = diagnostics.diagnose(resource, resourcePolicies, configuredPolicies);
                yield Optional.of(
                        diagnosed.isReady()
                                ? new Readiness(
                                        Reason.Active, "the webhooks are disabled, so only scans evaluate policies")
                                : diagnosed);
            }
        };
    }

    private Readiness computeReadinessFromLoadResult(ObjectNode resource, Set<String> policies) {
        if (hasNameConflict(resource)) {
            return new Readiness(
                    Reason.NameConflict, "Not in effect: the service's configuration has one of the same name");
        }
        PolicyResourceState state = getOrCreateResourceState(resource);
        PolicySet resourcePolicies = state.policies();
        if (resourcePolicies == null || !state.readiness().isReady()) {
            return state.readiness();
        }
        for (PolicyException each : resourcePolicies.exceptions()) {
            if (each.isExpired(clock.instant())) {
                return new Readiness(
                        Reason.Expired,
                        "Not in effect: it expired at " + each.expiresAt() + "; extend spec.until, or delete it");
            }
        }
        List<String> unknown = resourcePolicies.exceptions().stream()
                .flatMap(each -> each.policies().stream())
                .filter(name -> !policies.contains(name))
                .toList();
        if (!unknown.isEmpty()) {
            return new Readiness(
                    Reason.UnknownPolicy, "spec.policies: no policy is named " + String.join(" or ", unknown));
        }
        return Readiness.ACTIVE;
    }

    @Override
    public void close() {
        policyResourceCache.close();
    }
}
