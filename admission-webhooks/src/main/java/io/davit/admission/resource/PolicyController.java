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
import io.davit.operator.client.ClusterClient;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private List<PolicySet> activated = List.of();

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
            Clock clock) {
        this.configured = active.get();
        this.active = active;
        this.compiler = compiler;
        this.read = read;
        this.resources = new WatchedObjects(api);
        this.statuses = new StatusWriter(api, PLURALS, clock);
    }

    /** Registers a listener for changes that require a call to {@link #reconcile}. */
    public void onChange(Runnable listener) {
        resources.onChange(listener);
    }

    /**
     * Activates the current resources. A cluster without the CRDs has none.
     *
     * @throws ClusterReader.Refused if the resources cannot be watched
     */
    public synchronized void reconcile() {
        List<ObjectNode> all = resources();
        Set<String> uids = all.stream().map(each -> Meta.of(each).uid()).collect(Collectors.toSet());
        tracked.keySet().retainAll(uids);
        statuses.retain(uids);
        all.stream()
                .filter(each -> !conflicts(each))
                .forEach(each -> tracked(each).update(each));
        List<PolicySet> loaded = all.stream()
                .map(each -> tracked(each).policies())
                .filter(Objects::nonNull)
                .toList();
        if (!loaded.equals(activated)) {
            activated = loaded;
            active.set(configured.with(loaded));
            read.retain(active.get().needed());
        }
        Set<String> policies = active.get().names();
        all.forEach(each ->
                statuses.write(each, readiness(each, policies), tracked(each).lastValid(each)));
    }

    private List<ObjectNode> resources() {
        resources.watch(
                KINDS.stream().map(kind -> new RequiredObjects(kind, "")).toList());
        return KINDS.stream()
                .flatMap(kind -> resources.known().all(kind).stream())
                .toList();
    }

    private TrackedResource tracked(ObjectNode resource) {
        return tracked.computeIfAbsent(
                Meta.of(resource).uid(),
                uid -> new TrackedResource(compiler, compiled -> read.watch(needed(compiled))));
    }

    private Set<RequiredObjects> needed(PolicySet compiled) {
        return configured.with(List.of(compiled)).needed();
    }

    private boolean conflicts(ObjectNode resource) {
        GroupVersionKind kind = Manifest.kindOf(resource);
        String name = Meta.of(resource).name();
        if (kind.equals(PolicyException.KIND)) {
            return configured.exceptions().stream().anyMatch(each -> each.name().equals(name));
        }
        return kind.equals(PolicyResources.VALIDATING)
                ? configured.validating().containsKey(name)
                : configured.mutating().stream().anyMatch(each -> each.name().equals(name));
    }

    private Readiness readiness(ObjectNode resource, Set<String> policies) {
        if (conflicts(resource)) {
            return new Readiness(
                    Reason.NameConflict, "Not in effect: the service's configuration has one of the same name");
        }
        TrackedResource state = tracked(resource);
        PolicySet own = state.policies();
        if (own == null || !state.readiness().isReady()) {
            return state.readiness();
        }
        List<String> unknown = own.exceptions().stream()
                .flatMap(each -> each.policies().stream())
                .filter(name -> !policies.contains(name))
                .toList();
        if (!unknown.isEmpty()) {
            return new Readiness(
                    Reason.UnknownPolicy, "spec.policies: no policy is named " + String.join(" or ", unknown));
        }
        Stream<String> unserved = own.needed().stream()
                .map(RequiredObjects::kind)
                .filter(read::isUnserved)
                .map(kind -> "the cluster does not serve %s in %s, so the policy finds no such objects"
                        .formatted(kind.kind(), kind.apiVersion()));
        return new Readiness(
                Reason.Active,
                Stream.concat(own.warnings().values().stream(), unserved).collect(Collectors.joining("; ")));
    }

    @Override
    public void close() {
        resources.close();
    }
}
