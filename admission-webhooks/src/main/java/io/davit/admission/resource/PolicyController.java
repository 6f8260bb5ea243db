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

    private static final Map<GroupVersionKind, String> PLURALS = Map.of(
            PolicyResources.VALIDATING, "validatingpolicies",
            PolicyResources.MUTATING, "mutatingpolicies",
            PolicyException.KIND, "policyexceptions");
    private static final List<GroupVersionKind> KINDS =
            List.of(PolicyResources.VALIDATING, PolicyResources.MUTATING, PolicyException.KIND);

    private final PolicySet configured;
    private final ActivePolicies active;
    private final Function<Manifest, PolicySet> compiler;
    private final WatchedObjects read;
    private final WatchedObjects resources;
    private final StatusWriter statuses;
    private final Map<String, TrackedResource> tracked = new HashMap<>();
    private final PolicyDiagnostics diagnostics;
    private final FailurePolicy failurePolicy;
    private List<PolicySet> activated = List.of();
    private volatile Runnable listener = () -> {};
    private volatile WebhookState webhooks = new WebhookState.Unknown();
    private volatile Set<RequiredObjects> evicted = Set.of();
    private volatile int notReady;

    /**
     * @param active initially the configured policies
     * @param compiler validates and compiles one resource
     * @param read the cache of the objects that policies read
     */
    public PolicyController(
            ClusterClient api,
            ActivePolicies active,
            Function<Manifest, PolicySet> compiler,
            WatchedObjects read,
            PolicyDiagnostics diagnostics,
            FailurePolicy failurePolicy,
            Clock clock) {
        this.diagnostics = diagnostics;
        this.failurePolicy = failurePolicy;
        this.configured = active.get();
        this.active = active;
        this.compiler = compiler;
        this.read = read;
        this.resources = new WatchedObjects(api, Long.MAX_VALUE, clock);
        this.statuses = new StatusWriter(api, PLURALS, clock);
    }

    /** Registers a listener for changes that require a call to {@link #reconcile}. */
    public void onChange(Runnable listener) {
        this.listener = listener;
        resources.onChange(listener);
    }

    /** Calls the listener if the state of the webhooks or the evicted objects have changed since the last call. */
    public void observe(WebhookState state) {
        Set<RequiredObjects> current = Set.copyOf(read.knownObjects().evicted());
        if (!state.equals(webhooks) || !current.equals(evicted)) {
            webhooks = state;
            evicted = current;
            listener.run();
        }
    }

    /** Returns the number of resources that are not ready. */
    public int notReady() {
        return notReady;
    }

    /**
     * Activates the current resources. A cluster without the CRDs has none.
     *
     * @throws ClusterReader.RequestFailedException if the resources cannot be watched
     */
    public synchronized void reconcile() {
        List<ObjectNode> all = resources();
        Set<String> uids = all.stream().map(each -> Meta.of(each).uid()).collect(Collectors.toSet());
        tracked.keySet().retainAll(uids);
        statuses.retain(uids);
        all.stream()
                .filter(each -> !conflicts(each))
                .forEach(each -> track(each).update(each));
        List<PolicySet> loaded = all.stream()
                .map(each -> track(each).policies())
                .filter(Objects::nonNull)
                .toList();
        if (!loaded.equals(activated)) {
            activated = loaded;
            active.set(configured.with(loaded));
            read.retain(active.get().requiredObjects());
        }
        Set<String> policies = active.get().names();
        WebhookState state = webhooks;
        int unready = 0;
        for (ObjectNode each : all) {
            Optional<Readiness> readiness = readiness(each, policies, state);
            readiness.ifPresent(known -> statuses.write(each, known, track(each).lastValid(each)));
            unready += readiness.map(Readiness::isReady).orElse(true) ? 0 : 1;
        }
        notReady = unready;
    }

    private List<ObjectNode> resources() {
        resources.watch(
                KINDS.stream().map(kind -> new RequiredObjects(kind, "")).toList());
        return KINDS.stream()
                .flatMap(kind -> resources.knownObjects().all(kind).stream())
                .toList();
    }

    private TrackedResource track(ObjectNode resource) {
        return tracked.computeIfAbsent(
                Meta.of(resource).uid(),
                uid -> new TrackedResource(
                        compiler,
                        compiled -> read.watch(requiredObjects(compiled)),
                        failurePolicy == FailurePolicy.Fail));
    }

    private Set<RequiredObjects> requiredObjects(PolicySet compiled) {
        return configured.with(List.of(compiled)).requiredObjects();
    }

    private boolean conflicts(ObjectNode resource) {
        GroupVersionKind kind = Manifest.kindOf(resource);
        String name = Meta.of(resource).name();
        if (kind.equals(PolicyException.KIND)) {
            return configured.exceptions().stream().anyMatch(each -> each.name().equals(name));
        }
        return kind.equals(PolicyResources.VALIDATING)
                ? configured.validatingConstraints().containsKey(name)
                : configured.mutating().stream().anyMatch(each -> each.name().equals(name));
    }

    /** Returns empty until it is known whether a loaded policy is enforced. */
    private Optional<Readiness> readiness(ObjectNode resource, Set<String> policies, WebhookState state) {
        Readiness loaded = loadResult(resource, policies);
        PolicySet resourcePolicies = track(resource).policies();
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
                Optional.of(diagnostics
                        .problem(resource, resourcePolicies, configured)
                        .orElse(loaded));
            case WebhookState.Disabled _ ->
                Optional.of(diagnostics
                        .problem(resource, resourcePolicies, configured)
                        .orElse(new Readiness(
                                Reason.Active, "the webhooks are disabled, so only scans evaluate policies")));
        };
    }

    private Readiness loadResult(ObjectNode resource, Set<String> policies) {
        if (conflicts(resource)) {
            return new Readiness(
                    Reason.NameConflict, "Not in effect: the service's configuration has one of the same name");
        }
        TrackedResource state = track(resource);
        PolicySet resourcePolicies = state.policies();
        if (resourcePolicies == null || !state.readiness().isReady()) {
            return state.readiness();
        }
        List<String> unknown = resourcePolicies.exceptions().stream()
                .flatMap(each -> each.policies().stream())
                .filter(name -> !policies.contains(name))
                .toList();
        if (!unknown.isEmpty()) {
            return new Readiness(
                    Reason.UnknownPolicy, "spec.policies: no policy is named " + String.join(" or ", unknown));
        }
        return new Readiness(
                Reason.Active, String.join("; ", resourcePolicies.warnings().values()));
    }

    @Override
    public void close() {
        resources.close();
    }
}
