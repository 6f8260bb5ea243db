package io.davit.quota;

import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Matches the operator and values of a scope selector's requirement. */
record ScopeRequirement(String operator, Set<String> values) {

    static ScopeRequirement of(JsonNode scope) {
        Set<String> values = new TreeSet<>();
        scope.path("values").forEach(value -> values.add(value.asString("")));
        return new ScopeRequirement(scope.path("operator").asString(""), values);
    }

    /** Returns whether the requirement matches an object's names, or their absence. */
    boolean matches(Set<String> names) {
        return switch (operator) {
            case "Exists" -> !names.isEmpty();
            case "DoesNotExist" -> names.isEmpty();
            case "In" -> names.stream().anyMatch(values::contains);
            case "NotIn" -> names.isEmpty() || names.stream().anyMatch(name -> !values.contains(name));
            default -> false;
        };
    }
}
