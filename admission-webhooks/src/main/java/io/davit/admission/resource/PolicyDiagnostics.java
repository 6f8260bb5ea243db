package io.davit.admission.resource;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ServedResource;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.resource.Readiness.Reason;
import io.davit.admission.verdict.PolicyScope;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Selectors;
import io.davit.admission.webhook.WebhookRules;
import io.davit.model.GroupVersionKind;
import io.davit.model.selector.Requirement;
import io.davit.policy.MatchConstraints;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the reasons why a valid policy cannot match or cannot be evaluated in this cluster. Not thread-safe. */
public final class PolicyDiagnostics {

    private static final Duration DISCOVERY_TTL = Duration.ofSeconds(2);

    private final ClusterReader cluster;
    private final WatchedObjects referencedObjects;
    private final Requirement namespaceRequirement;
    private final Clock clock;
    private final Map<PolicySet, Optional<String>> undefinedFieldCache = new WeakHashMap<>();
    private List<ServedResource> servedResources = List.of();
    private Instant lastDiscoveryTime = Instant.MIN;

    /** @param referencedObjects the cache of the objects that policies read */
    public PolicyDiagnostics(
            ClusterReader cluster, WatchedObjects referencedObjects, Set<String> excludedNamespaces, Clock clock) {
        this.cluster = cluster;
        this.referencedObjects = referencedObjects;
        this.namespaceRequirement = new Requirement(
                Selectors.NAMESPACE_NAME_LABEL,
                Requirement.Operator.NOT_IN,
                excludedNamespaces.stream().sorted().toList());
        this.clock = clock;
    }

    /**
     * @param compiled the resource alone
     * @param configured provides parameters in addition to the cluster
     * @throws ClusterReader.RequestFailedException if discovery fails
     */
    Optional<Readiness> findProblem(ObjectNode resource, PolicySet compiled, PolicySet configured) {
        List<PolicyScope> scopes = compiled.validatingConstraints().isEmpty()
                ? compiled.mutatingScopes(any -> true)
                : compiled.validatingScopes();
        for (PolicyScope scope : scopes) {
            List<ServedResource> matched = servedResources().stream()
                    .filter(each -> scope.policyConstraints().rules().stream()
                            .anyMatch(rule -> rule.matchesAnyOperation(each.resource(), each.namespaced())))
                    .toList();
            Optional<Readiness> problem = findNeverMatchesReason(scope.policyConstraints(), matched)
                    .map(reason -> new Readiness(Reason.NeverMatches, "Matches nothing: " + reason))
                    .or(() -> checkObjectsReadable(compiled.referencedObjects()))
                    .or(() -> checkParameter(resource.path("spec"), configured))
                    .or(() -> compiled.findRegistryProblem()
                            .map(reason -> activeButDegraded(Reason.RegistryNotAllowed, reason)))
                    .or(() -> undefinedFieldCache
                            .computeIfAbsent(
                                    compiled, any -> UndefinedFields.find(resource, scope.policyConstraints(), matched))
                            .map(reason -> activeButDegraded(Reason.UndefinedField, reason)));
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }

    private List<ServedResource> servedResources() {
        if (clock.instant().isAfter(lastDiscoveryTime.plus(DISCOVERY_TTL))) {
            servedResources = ServedResource.discover(cluster, any -> true);
            lastDiscoveryTime = clock.instant();
        }
        return servedResources;
    }

    private Optional<String> findNeverMatchesReason(MatchConstraints policy, List<ServedResource> matched) {
        if (matched.isEmpty()) {
            return Optional.of(
                    "the cluster serves no resource with the group, version, plural name and scope of any of spec.matchConstraints.resourceRules");
        }
        if (matched.stream()
                .allMatch(each ->
                        WebhookRules.EXEMPT_RESOURCES.contains(each.resource().groupResource()))) {
            return Optional.of(matched.getFirst().resource().groupResource() + " are never checked");
        }
        if (!Selectors.isSatisfiable(policy.objectSelector().requirements())) {
            return Optional.of("no labels satisfy the objectSelector");
        }
        List<Requirement> namespaces =
                new ArrayList<>(policy.namespaceSelector().requirements());
        namespaces.add(namespaceRequirement);
        if (matched.stream().allMatch(ServedResource::namespaced) && !Selectors.isSatisfiable(namespaces)) {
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
                && ServedResource.findByKind(kind, servedResources)
                        .map(ServedResource::namespaced)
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
