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
 * All that a user may do in a namespace.
 *
 * @param rules from her roles there and everywhere
 * @param complete false when others may allow her more, who don't say what
 * @param problem why something may be missing, such as a role that is bound to her but does not exist; empty when nothing is
 */
public record Rights(List<Rule> rules, boolean complete, String problem) {

    /** More combinations of verbs, groups, resources and names no role needs; looking at each would take too long. */
    private static final int MOST_PARTS = 20_000;

    public Rights {
        rules = List.copyOf(rules);
    }

    public Rights(List<Rule> rules, String problem) {
        this(rules, true, problem);
    }

    /** Whether a rule gives nothing beyond these rights. */
    public boolean include(Rule rule) {
        return missing(List.of(rule)).isEmpty();
    }

    /**
     * Why the user may not hand on rights: she has not got all of them herself.
     *
     * @return empty when she has
     * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping">Privilege
     *     escalation prevention</a>
     */
    public String refusalToGrant(User user, List<Rule> wanted) {
        Set<String> missing = missing(wanted);
        return missing.isEmpty()
                ? ""
                : "user " + Json.quote(user.name()) + " (groups=" + Rule.quoted(user.groups())
                        + ") is attempting to grant RBAC permissions not currently held:\n"
                        + String.join("\n", missing)
                        + (problem.isEmpty() ? "" : "; resolution errors: [" + problem + "]");
    }

    /** The smallest rules that are missing, one verb beside the other, in the order of their texts. */
    private Set<String> missing(List<Rule> wanted) {
        List<Rule> inParts = wanted.stream().filter(this::isMissing).toList();
        if (inParts.stream().mapToDouble(Rights::parts).sum() > MOST_PARTS) {
            return Set.of("rules with more than " + MOST_PARTS
                    + " combinations of verbs, groups, resources and names: split them into several roles");
        }
        Map<Rule, Set<String>> verbs = new LinkedHashMap<>();
        Set<String> missing = new TreeSet<>();
        for (Rule rule : inParts) {
            for (String verb : rule.verbs()) {
                for (String path : rule.paths()) {
                    Rule part = new Rule(List.of(verb), List.of(), List.of(), List.of(), List.of(path));
                    if (isMissing(part)) {
                        missing.add(part.toString());
                    }
                }
                for (Rule about : resources(rule)) {
                    if (isMissing(with(about, List.of(verb)))) {
                        verbs.computeIfAbsent(about, any -> new LinkedHashSet<>())
                                .add(verb);
                    }
                }
            }
        }
        verbs.forEach((about, its) -> missing.add(with(about, List.copyOf(its)).toString()));
        return missing;
    }

    private boolean isMissing(Rule wanted) {
        return rules.stream().noneMatch(rule -> rule.covers(wanted));
    }

    /** The single resources that a rule is about, each with one name at most, without verbs. */
    private static List<Rule> resources(Rule rule) {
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

    private static Rule with(Rule about, List<String> verbs) {
        return new Rule(verbs, about.groups(), about.resources(), about.names(), about.paths());
    }

    private static double parts(Rule rule) {
        double objects = (double) rule.groups().size()
                * rule.resources().size()
                * Math.max(1, rule.names().size());
        return rule.verbs().size() * (objects + rule.paths().size());
    }
}
