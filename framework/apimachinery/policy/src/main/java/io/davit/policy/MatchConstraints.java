package io.davit.policy;

import io.davit.model.selector.LabelSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The {@code matchConstraints} of a policy or the {@code matchResources} of a binding.
 *
 * @param rules one must match the request, unless there are none
 * @param excludeRules none may match the request
 * @param matchEquivalent whether the {@code matchPolicy} is {@code Equivalent}
 * @param namespaceSelector the namespace selector; cluster-scoped objects always match
 * @param objectSelector the object selector, matched against the old or the new object
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/">Validating
 *     Admission Policy</a>
 */
public record MatchConstraints(
        List<ResourceRule> rules,
        List<ResourceRule> excludeRules,
        boolean matchEquivalent,
        LabelSelector namespaceSelector,
        LabelSelector objectSelector) {

    /** Matches every request. */
    public static final MatchConstraints MATCH_ALL =
            new MatchConstraints(List.of(), List.of(), false, LabelSelector.everything(), LabelSelector.everything());

    public static MatchConstraints of(JsonNode match) {
        return new MatchConstraints(
                parseRules(match.path("resourceRules")),
                parseRules(match.path("excludeResourceRules")),
                match.path("matchPolicy").asString("").equals("Equivalent"),
                LabelSelector.of(match.get("namespaceSelector")),
                LabelSelector.of(match.get("objectSelector")));
    }

    /** Returns the version under which the request matches, or null if it does not. */
    public @Nullable MatchedVersion match(PolicyRequest request) {
        if (!matchesObjectSelector(request) || findMatch(excludeRules, request) != null) {
            return null;
        }
        MatchedVersion match = rules.isEmpty() ? request.requestVersion() : findMatch(rules, request);
        return match != null && matchesNamespaceSelector(request) ? match : null;
    }

    private boolean matchesObjectSelector(PolicyRequest request) {
        return objectSelector.isEverything()
                || matches(objectSelector, request.labels())
                || matches(objectSelector, request.oldLabels());
    }

    private boolean matchesNamespaceSelector(PolicyRequest request) {
        return namespaceSelector.isEverything()
                || !request.hasNamespace()
                || namespaceSelector.matches(request.namespaceLabels());
    }

    private static boolean matches(LabelSelector selector, @Nullable Map<String, String> labels) {
        return labels != null && selector.matches(labels);
    }

    private @Nullable MatchedVersion findMatch(List<ResourceRule> candidates, PolicyRequest request) {
        for (ResourceRule rule : candidates) {
            if (rule.matchesName(request.name()) && matchesRule(rule, request, request.requestVersion())) {
                return request.requestVersion();
            }
        }
        return candidates.isEmpty() || !matchEquivalent ? null : findEquivalentMatch(candidates, request);
    }

    private static @Nullable MatchedVersion findEquivalentMatch(List<ResourceRule> candidates, PolicyRequest request) {
        for (ResourceRule rule : candidates) {
            for (MatchedVersion other : request.equivalentVersions()) {
                if (rule.matchesName(request.name()) && matchesRule(rule, request, other)) {
                    return other;
                }
            }
        }
        return null;
    }

    private static boolean matchesRule(ResourceRule rule, PolicyRequest request, MatchedVersion version) {
        return rule.matches(request.operation(), version.resource(), request.subresource(), request.namespace());
    }

    private static List<ResourceRule> parseRules(JsonNode list) {
        List<ResourceRule> rules = new ArrayList<>();
        list.forEach(rule -> rules.add(ResourceRule.of(rule)));
        return List.copyOf(rules);
    }
}
