package io.davit.rbac;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rules of a role, indexed by resource, because a role may have hundreds and few apply to a request. */
final class Role {

    private final List<Rule> rules;
    private final Map<String, List<Rule>> byResource = new HashMap<>();
    private final List<Rule> aboutPaths;

    Role(List<Rule> rules) {
        this.rules = List.copyOf(rules);
        this.aboutPaths = rules.stream().filter(rule -> !rule.paths().isEmpty()).toList();
        for (Rule rule : rules) {
            for (String resource : rule.resources()) {
                byResource.computeIfAbsent(resource, any -> new ArrayList<>()).add(rule);
            }
        }
    }

    List<Rule> rules() {
        return rules;
    }

    boolean allows(Action action) {
        return switch (action) {
            case Action.OnPath on -> aboutPaths.stream().anyMatch(rule -> rule.allows(on));
            case Action.OnResource on ->
                any(on.inRules(), on)
                        || any(Rule.ALL, on)
                        || (!on.subresource().isEmpty() && any(Rule.ALL + "/" + on.subresource(), on));
        };
    }

    private boolean any(String resource, Action.OnResource on) {
        List<Rule> about = byResource.get(resource);
        if (about != null) {
            for (Rule rule : about) {
                if (rule.allowsThere(on)) {
                    return true;
                }
            }
        }
        return false;
    }
}
