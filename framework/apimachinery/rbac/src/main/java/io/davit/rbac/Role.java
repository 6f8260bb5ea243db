package io.davit.rbac;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rules of a role, indexed by resource, because a role may have hundreds and few apply to a request. */
final class Role {

    private final List<Rule> rules;
    private final Map<String, List<Rule>> rulesByResource = new HashMap<>();
    private final List<Rule> nonResourceRules;

    Role(List<Rule> rules) {
        this.rules = List.copyOf(rules);
        this.nonResourceRules =
                rules.stream().filter(rule -> !rule.paths().isEmpty()).toList();
        for (Rule rule : rules) {
            for (String resource : rule.resources()) {
                rulesByResource
                        .computeIfAbsent(resource, any -> new ArrayList<>())
                        .add(rule);
            }
        }
    }

    List<Rule> rules() {
        return rules;
    }

    boolean allows(Action action) {
        return switch (action) {
            case Action.OnPath on -> nonResourceRules.stream().anyMatch(rule -> rule.allows(on));
            case Action.OnResource on ->
                anyRuleAllows(on.combinedResource(), on)
                        || anyRuleAllows(Rule.WILDCARD, on)
                        || (!on.subresource().isEmpty() && anyRuleAllows(Rule.WILDCARD + "/" + on.subresource(), on));
        };
    }

    private boolean anyRuleAllows(String resource, Action.OnResource action) {
        List<Rule> rules = rulesByResource.get(resource);
        if (rules != null) {
            for (Rule rule : rules) {
                if (rule.matchesVerbGroupAndName(action)) {
                    return true;
                }
            }
        }
        return false;
    }
}
