package io.davit.policy;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A policy binding, which selects the requests and parameters for a policy.
 *
 * @param paramRef null if it has no {@code paramRef}
 * @param validationActions the {@code validationActions}: {@code Deny}, {@code Warn}, {@code Audit}
 */
public record PolicyBinding(
        String name,
        String policyName,
        MatchConstraints matchResources,
        @Nullable ParamReference paramRef,
        List<String> validationActions) {

    public static PolicyBinding of(ObjectNode object) {
        JsonNode spec = object.path("spec");
        JsonNode match = spec.get("matchResources");
        JsonNode reference = spec.get("paramRef");
        List<String> actions = new ArrayList<>();
        spec.path("validationActions").forEach(action -> actions.add(action.asString("")));
        return new PolicyBinding(
                object.path("metadata").path("name").asString(""),
                spec.path("policyName").asString(""),
                match == null ? MatchConstraints.MATCH_ALL : MatchConstraints.of(match),
                reference == null ? null : ParamReference.of(reference),
                List.copyOf(actions));
    }
}
