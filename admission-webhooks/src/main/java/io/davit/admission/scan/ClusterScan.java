package io.davit.admission.scan;

import io.davit.admission.cluster.ApiOwnerSource;
import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ServedResource;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.EarlierRevisions;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.admission.verdict.WorkloadOwnerResolver;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** Evaluates each existing object of a cluster as if it were being created. */
public final class ClusterScan {

    private ClusterScan() {}

    /**
     * Scans the resources that any policy matches, one at a time. List failures are recorded in the reports.
     *
     * @throws ClusterReader.RequestFailedException if discovery fails, or the objects that policies read are unavailable
     */
    public static void run(PolicySet policies, AdmissionScope scope, ClusterReader cluster, ScanReports reports) {

        List<ServedResource> served = ServedResource.discover(cluster);
        KnownObjects knownObjects = new KnownObjects();
        policies.requiredObjects()
                .forEach(requiredObjects -> ServedResource.findByKind(requiredObjects.kind(), served)
                        .ifPresent(resource -> cluster.list(resource, requiredObjects.namespace(), knownObjects::put)));
        for (RequiredObjects optional : policies.optionalObjects()) {
            ServedResource.findByKind(optional.kind(), served)
                    .ifPresent(resource -> listOrSkip(cluster, resource, reports, knownObjects::put));
        }
        run(policies, scope, cluster, knownObjects, knownObjects::namespace, reports, (_, _) -> {});
    }

    /**
     * Scans with objects that are already cached, and also passes each object with its results to a listener.
     *
     * @param namespaces looks up a namespace by name
     */
    public static void run(
            PolicySet policies,
            AdmissionScope scope,
            ClusterReader cluster,
            KnownObjects knownObjects,
            Function<String, ObjectNode> namespaces,
            ScanReports reports,
            BiConsumer<ObjectNode, List<Result>> listener) {
        WorkloadOwnerResolver owners = WorkloadOwnerResolver.forScan(withLastLookupCache(new ApiOwnerSource(cluster)));
        assignPoliciesToResources(policies, scope, ServedResource.discover(cluster))
                .forEach((resource, selected) -> listOrSkip(cluster, resource, reports, object -> {
                    ReviewedRequest request = ReviewedRequest.forCreate(resource.resource(), object, namespaces);
                    if (!scope.includes(request)
                            || Meta.of(object).isTerminating()
                            || EarlierRevisions.isScaledDown(object)) {
                        return;
                    }
                    request.setOwnerResolver(owners);
                    List<Result> results = policies.validate(request, knownObjects, selected::contains);
                    if (results.stream().allMatch(each -> each.violations().isEmpty())
                            || !EarlierRevisions.isFinishedAndReplaced(request)) {
                        reports.addResults(object, results);
                        listener.accept(object, results);
                    }
                }));
    }

    private static void listOrSkip(
            ClusterReader cluster, ServedResource resource, ScanReports reports, Consumer<ObjectNode> action) {
        try {
            cluster.list(resource, "", action);
        } catch (ClusterReader.RequestFailedException e) {
            reports.recordSkipped(resource.resource().groupResource(), String.valueOf(e.getMessage()));
        }
    }

    /** Lists are sorted by name, so the pods of a workload follow each other. */
    private static WorkloadOwnerResolver.WorkloadReader withLastLookupCache(
            WorkloadOwnerResolver.WorkloadReader source) {
        record CachedLookup(String key, Optional<ObjectNode> object) {}
        Map<GroupVersionResource, CachedLookup> last = new HashMap<>();
        return (resource, namespace, name) -> {
            String key = namespace + "/" + name;
            CachedLookup read = last.get(resource);
            if (read == null || !read.key().equals(key)) {
                read = new CachedLookup(key, source.get(resource, namespace, name));
                last.put(resource, read);
            }
            return read.object();
        };
    }

    /** Assigns each policy the most preferred version of each resource that it matches. */
    private static Map<ServedResource, Set<MatchConstraints>> assignPoliciesToResources(
            PolicySet policies, AdmissionScope scope, List<ServedResource> served) {
        Map<ServedResource, Set<MatchConstraints>> plan = new LinkedHashMap<>();
        Map<String, MatchConstraints> scanned = policies.validatingConstraints();
        policies.unscannedPolicyNames().forEach(scanned::remove);
        for (MatchConstraints policy : scanned.values()) {
            Set<GroupResource> seen = new HashSet<>();
            for (ServedResource each : served) {
                GroupResource resource = each.resource().groupResource();
                if (scope.includes(resource)
                        && policy.rules().stream()
                                .anyMatch(rule -> rule.matchesCreate(each.resource(), each.namespaced()))
                        && seen.add(resource)) {
                    plan.computeIfAbsent(each, any -> Collections.newSetFromMap(new IdentityHashMap<>()))
                            .add(policy);
                }
            }
        }
        return plan;
    }
}
