package io.davit.admission.webhook;

import io.davit.model.GroupResource;
import io.davit.model.name.Names;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.policy.ExemptResources;
import io.davit.policy.MatchConstraints;
import io.davit.policy.ResourceRule;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchCondition;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperations;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperationsBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds webhook rules that match exactly the requests that some policy matches.
 *
 * <p>One webhook receives requests in their original version. The service cannot convert objects, so for each version
 * that a policy names, an additional webhook receives the other versions converted to it.
 */
final class WebhookRules {

    private static final String NAME = "policies.admission.davit.io";
    private static final String ANY = "*";

    /**
     * Exempts nodes and the control plane, which must start regardless of policies. Controllers use service accounts,
     * so their pods are checked.
     */
    private static final String NOT_OF_THE_SYSTEM = "!('system:nodes' in request.userInfo.?groups.orValue([]))"
            + " && !(request.userInfo.?username.orValue('') in ['system:apiserver', 'system:kube-scheduler'])";

    private static final String CONVERTED =
            "request.kind.version != request.requestKind.version || request.kind.group != request.requestKind.group";

    private WebhookRules() {}

    /** @param prefix distinguishes the names from those of other webhooks in the same configuration */
    static List<ValidatingWebhook> of(
            String prefix, Collection<MatchConstraints> policies, FailurePolicy failurePolicy) {
        Set<RuleWithOperations> exact = new LinkedHashSet<>();
        Map<String, Set<RuleWithOperations>> converted = new TreeMap<>();
        for (MatchConstraints policy : policies) {
            for (ResourceRule rule : policy.rules()) {
                exact.add(rule(rule, rule.versions()));
                if (policy.equivalent() && !rule.versions().contains(ANY)) {
                    // An invalid version matches nothing, but would make the whole configuration invalid.
                    rule.versions().stream()
                            .filter(version -> Names.dns1123Label(version).isEmpty())
                            .forEach(version -> converted
                                    .computeIfAbsent(version, any -> new LinkedHashSet<>())
                                    .add(rule(rule, List.of(version))));
                }
            }
        }
        List<ValidatingWebhook> entries = new ArrayList<>();
        if (!exact.isEmpty()) {
            entries.add(entry(prefix + NAME, exact, failurePolicy)
                    .withMatchPolicy("Exact")
                    .build());
        }
        converted.forEach((version, rules) -> entries.add(entry(version + "." + prefix + NAME, rules, failurePolicy)
                .withMatchPolicy("Equivalent")
                .addToMatchConditions(0, new MatchCondition(CONVERTED, "is-converted"))
                .build()));
        return entries;
    }

    private static ValidatingWebhookBuilder entry(
            String name, Set<RuleWithOperations> rules, FailurePolicy failurePolicy) {
        return new ValidatingWebhookBuilder()
                .withName(name)
                .withRules(List.copyOf(rules))
                .withFailurePolicy(failurePolicy.name())
                .withSideEffects("NoneOnDryRun")
                .addToMatchConditions(new MatchCondition(NOT_OF_THE_SYSTEM, "is-not-of-the-system"))
                .addToMatchConditions(new MatchCondition(notVital(), "is-not-vital"));
    }

    /** Excludes access reviews, leader election Leases and the policies themselves, which wildcards would otherwise match. */
    private static String notVital() {
        return Stream.concat(
                        ExemptResources.all().stream(),
                        Stream.of(
                                new GroupResource("coordination.k8s.io", "leases"),
                                new GroupResource("davit.io", "mutatingpolicies"),
                                new GroupResource("davit.io", "validatingpolicies")))
                .map(each -> "'" + each.group() + "/" + each.resource() + "'")
                .sorted()
                .collect(Collectors.joining(
                        ", ", "!(request.resource.group + '/' + request.resource.resource in [", "])"));
    }

    private static RuleWithOperations rule(ResourceRule rule, List<String> versions) {
        return new RuleWithOperationsBuilder()
                .withOperations(rule.operations())
                .withApiGroups(rule.groups())
                .withApiVersions(versions)
                .withResources(rule.resources())
                .withScope(rule.scope())
                .build();
    }
}
