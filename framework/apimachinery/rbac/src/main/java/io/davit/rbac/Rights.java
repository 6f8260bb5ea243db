package io.davit.rbac;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A user's permissions in a namespace.
 *
 * @param rules the rules of the user's roles, both namespaced and cluster-wide
 * @param complete false if another authorizer that cannot list rules may allow more
 * @param problem a resolution error, such as a bound role that does not exist, or empty
 */
public record Rights(List<Rule> rules, boolean complete, String problem) {

    /**
     * The limit on combinations of verbs, groups, resources and names. No role needs more, and checking them would take
     * too long.
     */
    private static final int MAX_EXPANDED_RULES = 20_000;

    public Rights {
        rules = List.copyOf(rules);
    }

    public Rights(List<Rule> rules, String problem) {
        this(rules, true, problem);
    }

    /** Returns whether these permissions cover the rule. */
    public boolean include(Rule rule) {
        return missingRules(List.of(rule)).isEmpty();
    }

    /**
     * Checks for privilege escalation: a user may grant only permissions that the user holds.
     *
     * @return the denial message, or an empty string if the user holds them all
     * @see <a
     *     href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping">Privilege
     *     escalation prevention</a>
     */
    public String refusalToGrant(User user, List<Rule> desired) {
        Set<String> missing = missingRules(desired);
        return missing.isEmpty()
                ? ""
                : "user " + Json.quote(user.name()) + " (groups=" + Rule.formatQuotedList(user.groups())
                        + ") is attempting to grant RBAC permissions not currently held:\n"
                        + String.join("\n", missing)
                        + (problem.isEmpty() ? "" : "; resolution errors: [" + problem + "]");
    }

    /** Returns the missing rules, broken down per resource with their verbs combined, and sorted. */
    private Set<String> missingRules(List<Rule> desired) {
        List<Rule> uncovered = desired.stream().filter(this::isUncovered).toList();
        if (uncovered.stream().mapToDouble(Rights::countExpandedRules).sum() > MAX_EXPANDED_RULES) {
            return Set.of("rules with more than " + MAX_EXPANDED_RULES
                    + " combinations of verbs, groups, resources and names: split them into several roles");
        }
        Map<Rule, Set<String>> verbs = new LinkedHashMap<>();
        Set<String> missing = new TreeSet<>();
        for (Rule rule : uncovered) {
            for (String verb : rule.verbs()) {
                for (String path : rule.paths()) {
                    Rule part = new Rule(List.of(verb), List.of(), List.of(), List.of(), List.of(path));
                    if (isUncovered(part)) {
                        missing.add(part.toString());
                    }
                }
                for (Rule resourceRule : splitByResource(rule)) {
                    if (isUncovered(withVerbs(resourceRule, List.of(verb)))) {
                        verbs.computeIfAbsent(resourceRule, any -> new LinkedHashSet<>())
                                .add(verb);
                    }
                }
            }
        }
        verbs.forEach((resourceRule, ruleVerbs) ->
                missing.add(withVerbs(resourceRule, List.copyOf(ruleVerbs)).toString()));
        return missing;
    }

    private boolean isUncovered(Rule desired) {
        return rules.stream().noneMatch(rule -> rule.covers(desired));
    }

    /** Breaks a rule down into single resources, each with at most one name and no verbs. */
    private static List<Rule> splitByResource(Rule rule) {
        List<Rule> parts = new ArrayList<>();
        for (String group : rule.groups()) {
            for (String resource : rule.resources()) {
                if (rule.names().isEmpty()) {
                    parts.add(new Rule(List.of(), List.of(group), List.of(resource), List.of(), List.of()));
                }
                for (String name : rule.names()) {
                    parts.add(new Rule(List.of(), List.of(group), List.of(resource), List.of(name), List.of()));
                }
            }
        }
        return parts;
    }

    private static Rule withVerbs(Rule resourceRule, List<String> verbs) {
        return new Rule(
                verbs, resourceRule.groups(), resourceRule.resources(), resourceRule.names(), resourceRule.paths());
    }

    private static double countExpandedRules(Rule rule) {
        double objects = (double) rule.groups().size()
                * rule.resources().size()
                * Math.max(1, rule.names().size());
        return rule.verbs().size() * (objects + rule.paths().size());
    }
}
