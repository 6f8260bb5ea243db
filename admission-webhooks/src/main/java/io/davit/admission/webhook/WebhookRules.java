package io.davit.admission.webhook;

import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.PolicyScope;
import io.davit.admission.verdict.Selectors;
import io.davit.admission.webhook.RequestPartition.Part;
import io.davit.admission.webhook.ScopeExpression.DetailLevel;
import io.davit.model.name.Names;
import io.davit.model.selector.Requirement;
import io.davit.policy.ResourceRule;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchCondition;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperations;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperationsBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds webhook rules that match exactly the requests that some policy matches.
 *
 * <p>One webhook receives requests in their original version. The service cannot convert objects, so for each version
 * that a policy names, an additional webhook receives the other versions converted to it. If a policy
 * fails closed, each of them is divided by a {@link RequestPartition}.
 */
final class WebhookRules {

    /** CEL accepts 100,000 characters. */
    private static final int MAX_CONDITION_LENGTH = 90_000;

    /** The length of all conditions of a configuration, well below etcd's limit for an object. */
    private static final int MAX_TOTAL_CONDITION_LENGTH = 600_000;

    private static final String WEBHOOK_NAME_SUFFIX = "policies.admission.davit.io";

    /** Stands for the version in which a request was made. */
    private static final String REQUEST_VERSION = "";

    private static final String NOT_SYSTEM_USER_EXPR = Stream.concat(
                    AdmissionScope.DEFAULT.exemptGroups().stream()
                            .map(group -> "'" + group + "' in request.userInfo.?groups.orValue([])"),
                    Stream.of(CelExpressions.in(
                            "request.userInfo.?username.orValue('')", AdmissionScope.DEFAULT.exemptUsers())))
            .map(CelExpressions::not)
            .collect(Collectors.joining(" && "));

    private static final String IS_VERSION_CONVERTED_EXPR =
            "request.kind.version != request.requestKind.version || request.kind.group != request.requestKind.group";

    private WebhookRules() {}

    /** @param prefix distinguishes the names from those of other webhooks in the same configuration */
    static List<ValidatingWebhook> buildWebhooks(
            String prefix, List<PolicyScope> scopes, boolean mutates, OutageRule outage) {
        // An invalid version matches nothing, but would make the whole configuration invalid.
        List<String> versions = Stream.concat(
                        Stream.of(REQUEST_VERSION),
                        scopes.stream()
                                .flatMap(scope -> scope.rules().stream())
                                .flatMap(rule -> rule.versions().stream())
                                .filter(version -> Names.dns1123Label(version).isEmpty()))
                .distinct()
                .sorted()
                .toList();
        List<ValidatingWebhook> entries = new ArrayList<>();
        int remaining = MAX_TOTAL_CONDITION_LENGTH;
        for (String version : versions) {
            List<PolicyScope> matching = scopes.stream()
                    .filter(scope -> !toWebhookRules(scope, version).isEmpty())
                    .toList();
            List<Part> parts =
                    !outage.equals(OutageRule.ADMIT_ALL) && matching.stream().anyMatch(PolicyScope::failsClosed)
                            ? partition(matching, outage, mutates, !version.equals(REQUEST_VERSION), remaining)
                            : List.of(Part.failingOpen(matching));
            remaining -= conditionLengths(parts).sum();
            parts.stream()
                    .filter(part -> !part.scopes().isEmpty())
                    .forEach(part -> entries.add(buildWebhook(prefix, version, part)));
        }
        return entries;
    }

    /** Lowers the detail level until the conditions fit, which only lets more requests fail closed. */
    private static List<Part> partition(
            List<PolicyScope> scopes, OutageRule outage, boolean mutates, boolean converted, int remaining) {
        return Stream.of(DetailLevel.CONDITIONS, DetailLevel.OBJECT_LABELS, DetailLevel.REQUEST)
                .map(detail -> new RequestPartition(scopes, outage, mutates, converted, detail).computeParts())
                .filter(parts -> conditionLengths(parts).sum() <= remaining
                        && conditionLengths(parts).allMatch(each -> each <= MAX_CONDITION_LENGTH))
                .findFirst()
                .orElseGet(() -> Part.coarsest(scopes, outage));
    }

    private static IntStream conditionLengths(List<Part> parts) {
        return parts.stream().mapToInt(part -> part.condition().length());
    }

    private static List<RuleWithOperations> toWebhookRules(PolicyScope scope, String version) {
        return version.equals(REQUEST_VERSION)
                ? scope.rules().stream()
                        .map(rule -> toWebhookRule(rule, rule.versions()))
                        .toList()
                : scope.rules().stream()
                        .filter(rule -> scope.policyConstraints().matchEquivalent()
                                && rule.versions().contains(version))
                        .map(rule -> toWebhookRule(rule, List.of(version)))
                        .toList();
    }

    private static ValidatingWebhook buildWebhook(String prefix, String version, Part part) {
        boolean converted = !version.equals(REQUEST_VERSION);
        ValidatingWebhookBuilder entry = new ValidatingWebhookBuilder()
                .withName(part.prefix() + (converted ? version + "." : "") + prefix + WEBHOOK_NAME_SUFFIX)
                .withRules(part.scopes().stream()
                        .flatMap(scope -> toWebhookRules(scope, version).stream())
                        .distinct()
                        .toList())
                .withMatchPolicy(converted ? "Equivalent" : "Exact")
                .withFailurePolicy(part.failurePolicy().name())
                .withSideEffects("NoneOnDryRun")
                .withNewNamespaceSelector()
                .withMatchExpressions(part.namespaces().stream()
                        .map(WebhookRules::toSelectorRequirement)
                        .toList())
                .endNamespaceSelector();
        if (converted) {
            entry.addToMatchConditions(new MatchCondition(IS_VERSION_CONVERTED_EXPR, "is-converted"));
        }
        entry.addToMatchConditions(
                new MatchCondition(NOT_SYSTEM_USER_EXPR, "is-not-of-the-system"),
                new MatchCondition(notExemptCondition(), "is-not-vital"));
        if (!part.condition().equals(CelExpressions.TRUE)) {
            // The API server evaluates every condition, even after a false one.
            String shortcut = converted ? "(" + IS_VERSION_CONVERTED_EXPR + ")" : CelExpressions.TRUE;
            entry.addToMatchConditions(
                    new MatchCondition(CelExpressions.and(shortcut, part.condition()), "is-in-scope"));
        }
        return entry.build();
    }

    private static LabelSelectorRequirement toSelectorRequirement(Requirement requirement) {
        boolean negative = Selectors.isNegative(requirement);
        String operator =
                requirement.values().isEmpty() ? (negative ? "DoesNotExist" : "Exists") : (negative ? "NotIn" : "In");
        return new LabelSelectorRequirement(requirement.key(), operator, requirement.values());
    }

    private static String notExemptCondition() {
        return AdmissionScope.DEFAULT.exemptResources().stream()
                .map(each -> "'" + each.group() + "/" + each.resource() + "'")
                .sorted()
                .collect(Collectors.joining(
                        ", ", "!(request.resource.group + '/' + request.resource.resource in [", "])"));
    }

    private static RuleWithOperations toWebhookRule(ResourceRule rule, List<String> versions) {
        return new RuleWithOperationsBuilder()
                .withOperations(rule.operations())
                .withApiGroups(rule.groups())
                .withApiVersions(versions)
                .withResources(rule.resources())
                .withScope(rule.scope())
                .build();
    }
}
