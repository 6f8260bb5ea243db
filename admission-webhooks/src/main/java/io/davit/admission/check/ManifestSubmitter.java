package io.davit.admission.check;

import io.davit.admission.check.DryRunApiServer.Resource;
import io.davit.admission.check.DryRunApiServer.Response;
import io.davit.admission.cluster.ClusterTypes;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.LimitRanges;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.time.Clock;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends manifests to the API server. The objects that others depend on are created first, and all others are dry runs.
 */
final class ManifestSubmitter {

    private static final GroupVersionKind CRD_KIND =
            new GroupVersionKind("apiextensions.k8s.io", "v1", "CustomResourceDefinition");

    /** The fields of an exported object that only its cluster can interpret. */
    private static final List<String> SERVER_POPULATED_FIELDS = List.of("uid", "resourceVersion", "managedFields");

    private final DryRunApiServer api;
    private final List<Manifest> manifests;
    private final Map<Manifest, Response> responses = new IdentityHashMap<>();

    ManifestSubmitter(DryRunApiServer api, UnknownKindHandler unknownKinds, List<Manifest> manifests) {
        this.api = api;
        this.manifests = manifests;
        api.mutationStep().configure(null);
        api.deleteLimitRanges();
        createObjectsOfKinds(CRD_KIND::equals);
        unknownKinds.createMissingCrds(manifests.stream()
                .filter(each -> !each.kind().equals(PolicyException.KIND))
                .toList());
        if (MutatingPolicyAdmissionStep.isNeededFor(manifests)) {
            api.mutationStep().configure(createMutationConfig());
        } else {
            createMutatingPolicies();
        }
        createObjectsOfKinds(KnownObjects.NAMESPACE::equals);
        createObjectsOfKinds(LimitRanges.KIND::equals);
    }

    private static boolean isMutatingPolicyOrBinding(GroupVersionKind kind) {
        return PolicyObjects.isPolicyOrBinding(kind) && kind.kind().startsWith(PolicyObjects.MUTATING_KIND);
    }

    /** Parameters and lookups are the objects among the manifests, before mutation. */
    private MutatingPolicyAdmissionStep.Config createMutationConfig() {
        PolicySet policies = new PolicySet(
                defaultedManifestsOfKinds(kind -> isMutatingPolicyOrBinding(kind) || kind.equals(PolicyException.KIND)),
                List.of(),
                Clock.systemUTC());
        Set<GroupVersionKind> requiredKinds =
                policies.requiredObjects().stream().map(RequiredObjects::kind).collect(Collectors.toSet());
        return new MutatingPolicyAdmissionStep.Config(
                policies,
                KnownObjects.of(defaultedManifestsOfKinds(requiredKinds::contains).stream()
                        .map(Manifest::object)
                        .toList()),
                name -> api.ensureNamespace(name).body(),
                new ClusterTypes(api.reader(), Clock.systemUTC()));
    }

    /** Returns the valid manifests of some kinds, with their defaults. */
    private List<Manifest> defaultedManifestsOfKinds(Predicate<GroupVersionKind> kindFilter) {
        return manifests.stream()
                .filter(each -> kindFilter.test(each.kind()))
                .flatMap(each -> Stream.of(submitManifest(each, true))
                        .filter(Response::isOk)
                        .map(response -> new Manifest(each.file(), each.line(), response.body())))
                .toList();
    }

    private void createMutatingPolicies() {
        Set<GroupVersionKind> parameters = manifests.stream()
                .filter(each -> PolicyObjects.isKind(each.object(), PolicyObjects.MUTATING_KIND))
                .map(each -> Manifest.kindOf(each.object().at("/spec/paramKind")))
                // The server would act on these, for example by calling a webhook.
                .filter(kind -> !Set.of("admissionregistration.k8s.io", "apiregistration.k8s.io")
                        .contains(kind.group()))
                .collect(Collectors.toSet());
        createObjectsOfKinds(parameters::contains);
        createObjectsOfKinds(ManifestSubmitter::isMutatingPolicyOrBinding);
    }

    private void createObjectsOfKinds(Predicate<GroupVersionKind> kindFilter) {
        manifests.stream()
                .filter(each -> kindFilter.test(each.kind())
                        && !Meta.of(each.object()).name().isEmpty())
                .forEach(each -> responses.computeIfAbsent(each, any -> submitManifest(each, false)));
    }

    /** Returns the object as the server would store it, or the reason for rejecting it. */
    Response admit(Manifest manifest) {
        return responses.computeIfAbsent(manifest, any -> submitManifest(manifest, true));
    }

    private Response submitManifest(Manifest manifest, boolean dryRun) {
        GroupVersionKind kind = manifest.kind();
        if (kind.equals(PolicyException.KIND)) {
            return Response.accepted(manifest.object());
        }
        Resource resource = api.findResource(kind);
        if (resource == null) {
            return Response.UNKNOWN_KIND;
        }
        ObjectNode object = manifest.object().deepCopy();
        if (object.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(SERVER_POPULATED_FIELDS);
        }
        if (kind.equals(CRD_KIND)) {
            return api.createCrd(object);
        }
        String namespace = resource.namespaced() ? namespaceOrDefault(object) : "";
        Response namespaceResponse =
                namespace.isEmpty() ? Response.accepted(Json.object()) : api.ensureNamespace(namespace);
        if (!namespaceResponse.isOk()) {
            return namespaceResponse;
        }
        String path = resource.path(namespace);
        if (!dryRun) {
            return api.apply(path, object);
        }
        applyHpaMinReplicas(object);
        Response response = api.dryRun(path, object);
        return !response.isOk() && kind.equals(ServiceValidator.KIND)
                ? ServiceValidator.check(object, each -> api.dryRun(path, each))
                : response;
    }

    static String namespaceOrDefault(ObjectNode object) {
        String namespace = Meta.of(object).namespace();
        return namespace.isEmpty() ? "default" : namespace;
    }

    /** A workload that leaves its replicas to a HorizontalPodAutoscaler runs with at least that one's minimum. */
    private void applyHpaMinReplicas(ObjectNode workload) {
        if (!(workload.get("spec") instanceof ObjectNode spec)
                || spec.hasNonNull("replicas")
                || !Manifest.kindOf(workload).group().equals("apps")) {
            return;
        }
        for (Manifest each : manifests) {
            JsonNode target = each.object().at("/spec/scaleTargetRef");
            if (target.path("kind").equals(workload.path("kind"))
                    && target.path("name").equals(workload.at("/metadata/name"))
                    && each.kind().kind().equals("HorizontalPodAutoscaler")
                    && namespaceOrDefault(each.object()).equals(namespaceOrDefault(workload))) {
                spec.put(
                        "replicas",
                        Math.max(1, each.object().at("/spec/minReplicas").asInt(1)));
            }
        }
    }
}
