package io.davit.policy;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Matches requests against an admission webhook's rules and selectors.
 *
 * @param matchConditions its match conditions
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#webhook-configuration">Webhook
 *     configuration</a>
 */
public record WebhookMatcher(MatchConstraints matchConstraints, List<PolicyExpression> matchConditions) {

    /** Parses one webhook of a webhook configuration. */
    public static WebhookMatcher of(JsonNode webhook) {
        ObjectNode constraint = Json.object();
        constraint.set("resourceRules", webhook.path("rules"));
        for (String field : List.of("matchPolicy", "namespaceSelector", "objectSelector")) {
            if (webhook.hasNonNull(field)) {
                constraint.set(field, webhook.path(field));
            }
        }
        PolicyCompiler expressions = PolicyCompiler.forWebhook();
        List<PolicyExpression> conditions = new ArrayList<>();
        webhook.path("matchConditions")
                .forEach(each -> conditions.add(expressions.compileMatchCondition(
                        each.path("expression").asString(""))));
        return new WebhookMatcher(MatchConstraints.of(constraint), List.copyOf(conditions));
    }

    /** Returns the version in which the webhook receives the request, or null if it does not match. */
    public @Nullable MatchedVersion match(PolicyRequest request) {
        return matchConstraints.rules().isEmpty() ? null : matchConstraints.match(request);
    }

    /** Evaluates the match conditions. */
    public MatchConditionResult evaluateMatchConditions(PolicyRequest request, MatchedVersion version) {
        return matchConditions.isEmpty()
                ? new MatchConditionResult.Matched()
                : MatchConditionResult.evaluate(
                        matchConditions,
                        Map.of(),
                        new PolicyActivation(
                                request, version, request.requestVersion().resource(), null, null));
    }

    /** Builds the {@code request} of an AdmissionReview. */
    public static ObjectNode toAdmissionRequest(PolicyRequest request, MatchedVersion version, String uid) {
        ObjectNode review = Json.object().put("uid", uid);
        review.setAll(PolicyActivation.toAdmissionRequest(request, version.kind(), version.resource()));
        review.set("object", request.object(version));
        review.set("oldObject", request.oldObject(version));
        return review;
    }
}
