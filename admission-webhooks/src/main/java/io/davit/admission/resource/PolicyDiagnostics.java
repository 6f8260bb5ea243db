package io.davit.admission.resource;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ServedResource;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.resource.Readiness.Reason;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Selectors;
import io.davit.admission.verdict.SubresourceBypass;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import io.davit.model.selector.Requirement;
import io.davit.policy.MatchConstraints;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the reasons why a valid policy cannot match or cannot be evaluated in this cluster. */
public final class PolicyDiagnostics {

    private static final Duration DISCOVERY_TTL = Duration.ofSeconds(2);

    private final ClusterReader cluster;
    private final WatchedObjects referencedObjects;
    private final Requirement namespaceRequirement;
    private final Clock clock;
    private final AdmissionScope scope;
    private List<AdmissionTarget> servedTargets = List.of();
    private Instant lastDiscoveryTime = Instant.MIN;

    /** @param referencedObjects the cache of the objects that policies read */
    public PolicyDiagnostics(
            ClusterReader cluster, WatchedObjects referencedObjects, AdmissionScope scope, Clock clock) {
        this.scope = scope;
        this.cluster = cluster;
        this.referencedObjects = referencedObjects;
        this.namespaceRequirement = new Requirement(
                Selectors.NAMESPACE_NAME_LABEL,
                Requirement.Operator.NOT_IN,
                scope.excludedNamespaces().stream().sorted().toList());
        this.clock = clock;
    }

    /**
     * Returns the readiness of a policy that is loaded.
     *
     * @param compiled the resource alone
     * @param configured provides parameters in addition to the cluster
     * @throws ClusterReader.RequestFailedException if discovery fails
     */
    synchronized Readiness diagnose(ObjectNode resource, PolicySet compiled, PolicySet configured) {
        MatchConstraints constraints = (compiled.validatingConstraints().isEmpty()
                        ? compiled.mutatingScopes(any -> true)
                        : compiled.validatingScopes())
                .getFirst()
                .policyConstraints();
        RuleCoverage coverage = RuleCoverage.of(constraints, servedTargets(), scope);
        return findNeverMatchesReason(constraints, coverage)
                .map(reason -> new Readiness(Reason.NeverMatches, "Matches nothing: " + reason))
                .or(() -> checkObjectsReadable(compiled.referencedObjects()))
                .or(() -> checkObjectsCurrent(compiled))
                .or(() -> checkParameter(resource.path("spec"), configured))
                .or(() -> compiled.findRegistryProblem()
                        .map(reason -> activeButDegraded(Reason.RegistryNotAllowed, reason)))
                .or(() -> checkAllResourcesMatch(resource, coverage))
                .orElseGet(() -> new Readiness(Reason.Active, describeWarnings(resource, compiled, coverage)));
    }

    /** Returns the resources and operations that can never match, for policies that have no status. */
    public synchronized List<String> findUnmatchedRules(PolicySet policies) {
        Map<String, MatchConstraints> constraints = policies.validatingConstraints();
        policies.mutatingPolicies().forEach(each -> constraints.putIfAbsent(each.name(), each.constraints()));
        List<String> findings = new ArrayList<>();
        constraints.forEach((name, each) -> RuleCoverage.of(each, servedTargets(), scope)
                .findings()
                .forEach(finding -> findings.add("a rule of the policy " + name + " never matches: " + finding)));
        return findings;
    }

    /** The rules of an imported policy are generated, and list whatever the other engine might have matched. */
    private static Optional<Readiness> checkAllResourcesMatch(ObjectNode resource, RuleCoverage coverage) {
        return coverage.unmatchedResources().isEmpty()
                        || Meta.of(resource).annotations().containsKey(PolicyObjects.IMPORTED_FROM_ANNOTATION)
                ? Optional.empty()
                : Optional.of(activeButDegraded(
                        Reason.NeverMatches, "a part of it never matches: " + String.join("; ", coverage.findings())));
    }

    private String describeWarnings(ObjectNode resource, PolicySet compiled, RuleCoverage coverage) {
        Set<GroupVersionResource> custom = coverage.matched().stream()
                .map(AdmissionTarget::resource)
                .filter(each -> AdmissionTarget.findBuiltInKind(each).isEmpty())
                .collect(Collectors.toSet());
        List<String> bypasses = SubresourceBypass.findWarnings(
                resource,
                servedTargets.stream()
                        .filter(each -> custom.contains(each.resource()))
                        .toList());
        return Stream.of(compiled.warnings().values(), bypasses, coverage.findings())
                .flatMap(Collection::stream)
                .collect(Collectors.joining("; "));
    }

    /** Includes the subresources of newer Kubernetes versions, so that a policy can cover them before an upgrade. */
    private List<AdmissionTarget> servedTargets() {
        if (clock.instant().isAfter(lastDiscoveryTime.plus(DISCOVERY_TTL))) {
            List<AdmissionTarget> discovered = ServedResource.discoverTargets(cluster);
            Set<GroupVersionResource> resources =
                    discovered.stream().map(AdmissionTarget::resource).collect(Collectors.toSet());
            servedTargets = Stream.concat(
                            discovered.stream(),
                            AdmissionTarget.builtIn().stream().filter(each -> resources.contains(each.resource())))
                    .distinct()
                    .toList();
            lastDiscoveryTime = clock.instant();
        }
        return servedTargets;
    }

    private Optional<Readiness> checkObjectsCurrent(PolicySet compiled) {
        Map<RequiredObjects, String> stale = referencedObjects.staleWatches();
        return Stream.concat(compiled.requiredObjects().stream(), compiled.optionalObjects().stream())
                .flatMap(read -> stale.keySet().stream().filter(read::overlaps))
                .findFirst()
                .map(each -> activeButDegraded(
                        Reason.ObjectsStale,
                        "its copy of the %s is outdated; check that the cluster serves them in %s, and the chart value policies.reads: %s"
                                .formatted(each, each.kind().apiVersion(), stale.get(each))));
    }

    private Optional<String> findNeverMatchesReason(MatchConstraints policy, RuleCoverage coverage) {
        List<AdmissionTarget> matched = coverage.matched();
        if (matched.isEmpty()) {
            return Optional.of(String.join("; ", coverage.findings()));
        }
        if (!Selectors.isSatisfiable(policy.objectSelector().requirements())) {
            return Optional.of("no labels satisfy the objectSelector");
        }
        List<Requirement> namespaces =
                new ArrayList<>(policy.namespaceSelector().requirements());
        namespaces.add(namespaceRequirement);
        if (matched.stream().allMatch(AdmissionTarget::namespaced) && !Selectors.isSatisfiable(namespaces)) {
            return Optional.of("the namespaceSelector selects no namespace other than %s, which are never checked"
                    .formatted(namespaceRequirement.values()));
        }
        return Optional.empty();
    }

    private Optional<Readiness> checkObjectsReadable(Set<RequiredObjects> required) {
        for (RequiredObjects each : required) {
            if (referencedObjects.isUnserved(each.kind())) {
                return Optional.of(activeButDegraded(
                        Reason.UnknownKind,
                        "the cluster does not serve %s in %s, so the policy finds no such objects"
                                .formatted(each.kind().kind(), each.kind().apiVersion())));
            }
            List<String> evicted = referencedObjects.knownObjects().evicted().stream()
                    .filter(each::overlaps)
                    .map(Object::toString)
                    .sorted()
                    .toList();
            if (!evicted.isEmpty()) {
                return Optional.of(activeButDegraded(
                        Reason.OverBudget,
                        "it fails where it reads the " + String.join(" or the ", evicted) + ", which"
                                + KnownObjects.OVER_BUDGET + "; read from one namespace, or raise the memory limit"));
            }
        }
        return Optional.empty();
    }

    private Optional<Readiness> checkParameter(JsonNode spec, PolicySet configured) {
        GroupVersionKind kind = Manifest.kindOf(spec.path("paramKind"));
        String name = spec.at("/paramRef/name").asString("");
        String namespace = spec.at("/paramRef/namespace").asString("");
        boolean dependsOnRequest = namespace.isEmpty()
                && servedTargets.stream()
                        .filter(each -> each.kind().equals(kind))
                        .findFirst()
                        .map(AdmissionTarget::namespaced)
                        .orElse(true);
        ParamResolver params = configured.paramResolver(referencedObjects.knownObjects());
        return kind.kind().isEmpty()
                        || name.isEmpty()
                        || dependsOnRequest
                        || params.suppliedParams().get(kind, namespace, name) != null
                        || params.clusterObjects().get(kind, namespace, name) != null
                ? Optional.empty()
                : Optional.of(activeButDegraded(
                        Reason.ParameterNotFound,
                        "its parameter, the %s %s, does not exist".formatted(kind.kind(), name)));
    }

    private static Readiness activeButDegraded(Reason reason, String explanation) {
        return new Readiness(reason, "In effect, but " + explanation);
    }
}
