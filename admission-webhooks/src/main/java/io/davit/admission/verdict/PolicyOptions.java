package io.davit.admission.verdict;

import io.davit.admission.image.ImageVerifier;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.manifest.Manifest;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import io.davit.policy.PolicyExpression;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ResourceRule;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The annotations with which a policy selects behavior that the API server does not have.
 *
 * <p>With annotations, a policy stays a valid ValidatingAdmissionPolicy. New fields or CEL functions would need a
 * second validator beside that of the API server.
 *
 * @param workloads the resources to whose pod templates the policy applies
 * @param comparesMessages whether a violation exists already only if its message is the same
 * @param signatures null unless the policy verifies images
 * @param offendingValues null unless the policy is built in
 * @param usesLimitRanges whether the policy checks the resources of pod templates
 */
record PolicyOptions(
        List<Workload> workloads,
        boolean allowsExistingViolations,
        boolean comparesMessages,
        Lookups lookups,
        @Nullable ImageSignatures signatures,
        @Nullable OffendingValues offendingValues,
        boolean usesLimitRanges,
        boolean isScanned) {

    static final PolicyOptions NONE = new PolicyOptions(List.of(), false, true, Lookups.NONE, null, null, false, true);

    /** @throws io.davit.admission.manifest.UnreadableManifestException if an annotation is invalid */
    static PolicyOptions of(Manifest policy, ImageVerifier verifier) {
        Map<String, String> annotations = Meta.of(policy.object()).annotations();
        String existing = annotations.getOrDefault(PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION, "false");
        if (!List.of("true", "false", "any").contains(existing)) {
            throw invalidAnnotation(
                    policy,
                    PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION,
                    "must be true, false or any, not '" + existing + "'");
        }
        if (!existing.equals("false") && PolicyObjects.isKind(policy.object(), PolicyObjects.MUTATING_KIND)) {
            throw invalidAnnotation(
                    policy, PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION, "is only for validating policies");
        }
        List<Workload> workloads =
                parseWorkloads(policy, annotations.getOrDefault(PolicyObjects.POD_TEMPLATES_ANNOTATION, "false"));
        String scan = annotations.getOrDefault(PolicyObjects.SCAN_ANNOTATION, "true");
        if (!List.of("true", "false").contains(scan)) {
            throw invalidAnnotation(policy, PolicyObjects.SCAN_ANNOTATION, "must be true or false, not '" + scan + "'");
        }
        OffendingValues offendingValues = OffendingValues.of(policy.object());
        ExpressionText text = ExpressionText.of(policy.object());
        return new PolicyOptions(
                workloads,
                !existing.equals("false"),
                !existing.equals("any"),
                Lookups.of(policy),
                ImageSignatures.of(policy, verifier),
                offendingValues,
                (offendingValues != null || !workloads.isEmpty()) && text.selectsAny("limits", "requests"),
                scan.equals("true"));
    }

    /**
     * Rejects a policy that has options where they would have no effect.
     *
     * @param reason a phrase that follows the annotation's name
     */
    static void requireNoOptions(Manifest policy, String reason) {
        PolicyOptions options = of(policy, ImageVerifier.offline());
        if (options.signatures != null) {
            throw policy.toRejectionException("spec.verifyImages " + reason);
        }
        if (!options.workloads.isEmpty()) {
            throw invalidAnnotation(policy, PolicyObjects.POD_TEMPLATES_ANNOTATION, reason);
        }
        if (options.allowsExistingViolations) {
            throw invalidAnnotation(policy, PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION, reason);
        }
        if (!options.lookups.byName().isEmpty()) {
            throw invalidAnnotation(policy, PolicyObjects.LOOKUPS_ANNOTATION, reason);
        }
    }

    /** Returns a policy's variables, whose placeholders now read a {@linkplain #withVariables request}. */
    Map<String, PolicyExpression> bindVariables(Map<String, PolicyExpression> variables) {
        return signatures == null ? lookups.bindVariables(variables) : signatures.variables();
    }

    /** Returns the request with what the policy may read for it. */
    PolicyRequest withVariables(PolicyRequest request, ParamResolver resolver) {
        return signatures == null ? lookups.withVariables(request, resolver) : signatures.withVariables(request);
    }

    /** Returns a policy's constraints with additional rules for the workloads. */
    MatchConstraints addWorkloadRules(MatchConstraints original) {
        List<ResourceRule> rules = Stream.concat(
                        original.rules().stream(), workloads.stream().map(Workload::toResourceRule))
                .toList();
        return new MatchConstraints(
                rules,
                original.excludeRules(),
                original.matchEquivalent(),
                original.namespaceSelector(),
                original.objectSelector());
    }

    private static List<Workload> parseWorkloads(Manifest policy, String value) {
        return switch (value) {
            case "false" -> List.of();
            case "true" -> List.of(Workload.values());
            default ->
                Stream.of(value.split(",", -1))
                        .map(each -> parseWorkload(policy, each.strip()))
                        .distinct()
                        .toList();
        };
    }

    private static Workload parseWorkload(Manifest policy, String resource) {
        List<String> names = Stream.of(Workload.values())
                .map(each -> each.resource().resource())
                .toList();
        if (!names.contains(resource)) {
            throw invalidAnnotation(
                    policy,
                    PolicyObjects.POD_TEMPLATES_ANNOTATION,
                    "must be true, false or a comma-separated subset of " + names + ", but has '" + resource + "'");
        }
        return Workload.values()[names.indexOf(resource)];
    }

    static RuntimeException invalidAnnotation(Manifest policy, String annotation, String reason) {
        return policy.toRejectionException("the annotation " + annotation + " " + reason);
    }
}
