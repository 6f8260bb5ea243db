package io.davit.admission.check;

import io.davit.admission.check.DryRunApiServer.Resource;
import io.davit.admission.check.DryRunApiServer.Response;
import io.davit.admission.cluster.ServedResource;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.ExpressionText;
import io.davit.admission.verdict.LimitRanges;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicyResources;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks manifests against API validation and admission policies. Policies see each object as it would be created:
 * validated, defaulted, and mutated by the mutating policies among the manifests. An object that cannot be checked
 * completely always has a finding that says so.
 *
 * <p>A check that gates a merge must not pass silently what it has never evaluated.
 */
public final class ManifestCheck implements AutoCloseable {

    private final DryRunApiServer api = new DryRunApiServer();
    private final UnknownKindHandler unknownKinds = new UnknownKindHandler(api);
    private final AdmissionScope scope;
    private final boolean isSelfContained;

    /** Creates a check for the examples of policies. A namespace that is not among them has no labels. */
    public ManifestCheck() {
        this(AdmissionScope.API_SERVER, true);
    }

    private ManifestCheck(AdmissionScope scope, boolean isSelfContained) {
        this.scope = scope;
        this.isSelfContained = isSelfContained;
    }

    /** Returns a check for manifests that will be applied to a cluster, whose Namespaces and users are unknown. */
    public static ManifestCheck forCluster(AdmissionScope scope) {
        return new ManifestCheck(scope, false);
    }

    /**
     * Returns one result for each manifest, in order, followed by the warnings about policies that can match nothing.
     *
     * @param policies policies, bindings and parameters, in addition to those among the manifests
     * @throws io.davit.admission.manifest.UnreadableManifestException if one of the policies is invalid, or an
     *     exception or a {@code davit.io} annotation among the manifests
     */
    public List<CheckedManifest> check(Collection<Manifest> policies, Collection<Manifest> manifests) {
        List<ExpandedManifest> inputs =
                manifests.stream().map(ExpandedManifest::of).toList();
        Iterator<CheckedManifest> parts = checkExpanded(
                        PolicyResources.expand(policies, Action.Deny),
                        inputs.stream().flatMap(each -> each.parts().stream()).toList())
                .iterator();
        List<CheckedManifest> checked = new ArrayList<>();
        inputs.forEach(each -> checked.add(each.mergeResults(parts)));
        parts.forEachRemaining(checked::add);
        return checked;
    }

    private List<CheckedManifest> checkExpanded(List<Manifest> policies, List<Manifest> manifests) {
        List<Manifest> all =
                Stream.concat(policies.stream(), manifests.stream()).toList();
        List<Manifest> bindings = PolicyObjects.createMissingBindings(all, Action.Deny);
        ManifestSubmitter admission = new ManifestSubmitter(
                api,
                unknownKinds,
                Stream.concat(all.stream(), bindings.stream()).toList());
        List<Manifest> activePolicies = new ArrayList<>();
        policies.forEach(each -> toDefaultedPolicy(each, admission.admit(each)).ifPresent(activePolicies::add));
        List<Manifest> accepted = manifests.stream()
                .filter(each -> admission.admit(each).isOk())
                .map(each -> withObject(each, admission.admit(each).body()))
                .toList();
        activePolicies.addAll(accepted);
        List<ServedResource> servedResources = api.servedResources();
        List<Manifest> bound =
                Stream.concat(activePolicies.stream(), bindings.stream()).toList();
        Stream<Manifest> limitRanges =
                activePolicies.stream().filter(each -> each.kind().equals(LimitRanges.KIND));
        EvaluationContext evaluation = new EvaluationContext(
                new PolicySet(bound, BuiltInPolicies.JAVA_POLICIES, Clock.systemUTC()),
                KnownObjects.of(Stream.concat(limitRanges, accepted.stream())
                        .map(Manifest::object)
                        .toList()),
                servedResources,
                new UnknownNamespaces(bound),
                findPoliciesAboutUsers(bound));
        return Stream.concat(
                        manifests.stream()
                                .map(each -> new CheckedManifest(
                                        each, collectFindings(each, admission.admit(each), evaluation))),
                        new IneffectivePolicyDetector(activePolicies, servedResources, unknownKinds)
                                .findWarnings().stream())
                .toList();
    }

    private record EvaluationContext(
            PolicySet policies,
            KnownObjects knownObjects,
            List<ServedResource> servedResources,
            UnknownNamespaces unknownNamespaces,
            Set<String> policiesAboutUsers) {}

    /** Returns the policies that are left out of scans because they depend on who writes. */
    private static Set<String> findPoliciesAboutUsers(List<Manifest> manifests) {
        return manifests.stream()
                .map(Manifest::object)
                .filter(each -> PolicyObjects.isPolicy(each)
                        && "false".equals(Meta.of(each).annotations().get(PolicyObjects.SCAN_ANNOTATION))
                        && ExpressionText.of(each).readsUser())
                .map(each -> Meta.of(each).name())
                .collect(Collectors.toSet());
    }

    private static Manifest withObject(Manifest manifest, ObjectNode object) {
        return new Manifest(manifest.file(), manifest.line(), object);
    }

    /** Returns a policy, binding or parameter with its defaults, which affect its meaning. */
    private Optional<Manifest> toDefaultedPolicy(Manifest policy, Response response) {
        if (api.findResource(policy.kind()) == null || unknownKinds.hasPlaceholder(policy.kind())) {
            PolicyManifestValidator.rejectMisspelledKind(policy);
            if (!response.isOk()) {
                Finding finding = unknownKinds.unknownKindFinding(policy.kind());
                if (finding.rejected() && !unknownKinds.hasPlaceholder(policy.kind())) {
                    throw policy.toRejectionException(finding.message());
                }
                return Optional.empty();
            }
        }
        if (!response.isOk()) {
            throw policy.toRejectionException(response.message());
        }
        return Optional.of(withObject(policy, response.body()));
    }

    private List<Finding> collectFindings(Manifest manifest, Response response, EvaluationContext evaluation) {
        if (manifest.kind().equals(PolicyException.KIND)) {
            return List.of();
        }
        Resource resource = api.findResource(manifest.kind());
        if (resource == null) {
            return List.of(unknownKinds.unknownKindFinding(manifest.kind()));
        }
        List<Finding> findings = new ArrayList<>();
        ObjectNode object = response.body();
        if (unknownKinds.hasPlaceholder(manifest.kind())) {
            // Without a CRD, this may not even be meant for a cluster, so only a policy can reject it.
            findings.add(Finding.partlyChecked("unknown kind " + manifest.kind().kind() + " in "
                    + manifest.kind().apiVersion() + "; add its CustomResourceDefinition"
                    + (response.isOk() ? "" : " (" + response.message() + ")")));
            if (!response.isOk()) {
                object = manifest.object().deepCopy();
                Meta.of(object).namespace(resource.namespaced() ? ManifestSubmitter.namespaceOrDefault(object) : "");
            }
        } else if (!response.isOk()) {
            return List.of(
                    manifest.object().path("sops").has("mac")
                            ? Finding.notChecked("it is encrypted with SOPS")
                            : Finding.invalid(response.message()));
        }
        ReviewedRequest request = buildCreateRequest(resource.resource(), object);
        if (scope.includes(request)) {
            findings.addAll(evaluatePolicies(request, object, evaluation));
            findings.addAll(findPoliciesNeedingConversion(resource.resource(), object, evaluation));
        }
        return findings;
    }

    private List<Finding> evaluatePolicies(ReviewedRequest request, ObjectNode object, EvaluationContext evaluation) {
        UnknownNamespaces.Verdict verdict =
                !isSelfContained && evaluation.unknownNamespaces().affects(object)
                        ? evaluation.unknownNamespaces().evaluate(request, evaluation.knownObjects())
                        : new UnknownNamespaces.Verdict(
                                evaluation.policies().validate(request, evaluation.knownObjects()), Set.of());
        return Stream.concat(
                        verdict.results().stream()
                                .flatMap(result -> result.nonExemptViolations().stream()
                                        .map(each -> toFinding(result.policy(), each, evaluation))),
                        verdict.undecidedPolicies().stream()
                                .map(policy -> Finding.partlyChecked(
                                        "the policy %s depends on the Namespace %s; add it to the files"
                                                .formatted(policy, request.namespace()))))
                .distinct()
                .toList();
    }

    private Finding toFinding(String policy, Result.Violation violation, EvaluationContext evaluation) {
        if (violation.cause() == Result.Cause.SKIPPED_VERIFICATION) {
            return Finding.partlyChecked(violation.message());
        }
        if (!isSelfContained && evaluation.policiesAboutUsers().contains(policy)) {
            return Finding.partlyChecked(
                    "the policy " + policy + " depends on who applies the object: " + violation.message());
        }
        return new Finding(policy, violation.action() == Action.Deny, violation.message());
    }

    private ReviewedRequest buildCreateRequest(GroupVersionResource resource, ObjectNode object) {
        return ReviewedRequest.forCreate(
                resource, object, namespace -> api.ensureNamespace(namespace).body());
    }

    /** Names the policies for which a cluster would convert the object to another version. */
    private List<Finding> findPoliciesNeedingConversion(
            GroupVersionResource resource, ObjectNode object, EvaluationContext evaluation) {
        List<Finding> findings = new ArrayList<>();
        for (ServedResource other : evaluation.servedResources()) {
            if (other.resource().groupResource().equals(resource.groupResource())
                    && !other.resource().equals(resource)) {
                Map<String, MatchConstraints> unconverted =
                        new TreeMap<>(evaluation.policies().validatingConstraints());
                if (api.mutationStep().isConfigured()) {
                    evaluation
                            .policies()
                            .mutatingPolicies()
                            .forEach(each -> unconverted.putIfAbsent(each.name(), each.constraints()));
                }
                unconverted.forEach((name, constraints) -> {
                    if (matchesOnlyEquivalentVersion(
                            constraints,
                            buildCreateRequest(other.resource(), object),
                            buildCreateRequest(resource, object))) {
                        findings.add(Finding.partlyChecked("the policy " + name + " is written for "
                                + other.kind().apiVersion() + ", and the check does not convert objects"));
                    }
                });
            }
        }
        return findings;
    }

    private static boolean matchesOnlyEquivalentVersion(
            MatchConstraints constraints, ReviewedRequest one, ReviewedRequest other) {
        return constraints.matchEquivalent() && constraints.match(other) == null && constraints.match(one) != null;
    }

    @Override
    public void close() {
        api.close();
    }
}
