package io.davit.rbac;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A {@code PolicyRule}: verbs that are allowed on either resources or non-resource URLs.
 *
 * @param names the {@code resourceNames}, or empty for all objects
 * @param paths the {@code nonResourceURLs}, which may end in a wildcard
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#role-and-clusterrole">Role and
 *     ClusterRole</a>
 */
public record Rule(
        List<String> verbs, List<String> groups, List<String> resources, List<String> names, List<String> paths) {

    static final String WILDCARD = "*";

    public Rule {
        verbs = List.copyOf(verbs);
        groups = List.copyOf(groups);
        resources = List.copyOf(resources);
        names = List.copyOf(names);
        paths = List.copyOf(paths);
    }

    /** Parses a {@code PolicyRule}. */
    public static Rule of(JsonNode rule) {
        return new Rule(
                toStringList(rule.path("verbs")),
                toStringList(rule.path("apiGroups")),
                toStringList(rule.path("resources")),
                toStringList(rule.path("resourceNames")),
                toStringList(rule.path("nonResourceURLs")));
    }

    /** Returns the narrowest rule that allows an action. */
    public static Rule allowing(Action action) {
        return switch (action) {
            case Action.OnPath on -> new Rule(List.of(on.verb()), List.of(), List.of(), List.of(), List.of(on.path()));
            case Action.OnResource on ->
                new Rule(
                        List.of(on.verb()),
                        List.of(on.group()),
                        List.of(on.combinedResource()),
                        on.name().isEmpty() ? List.of() : List.of(on.name()),
                        List.of());
        };
    }

    /** Parses the {@code rules} of a role. */
    public static List<Rule> all(JsonNode rules) {
        List<Rule> all = new ArrayList<>();
        rules.forEach(rule -> all.add(of(rule)));
        return all;
    }

    static List<String> toStringList(JsonNode list) {
        List<String> values = new ArrayList<>();
        list.forEach(item -> values.add(item.asString("")));
        return values;
    }

    /** Returns whether the rule allows an action, given that it matches the action's resource. */
    boolean matchesVerbGroupAndName(Action.OnResource action) {
        return containsOrWildcard(verbs, action.verb())
                && containsOrWildcard(groups, action.group())
                && (names.isEmpty() || names.contains(action.name()));
    }

    boolean allows(Action.OnPath action) {
        return containsOrWildcard(verbs, action.verb()) && coversPath(action.path());
    }

    /** Returns whether this rule allows everything that the other one does. */
    public boolean covers(Rule other) {
        return containsAllOrWildcard(verbs, other.verbs)
                && containsAllOrWildcard(groups, other.groups)
                && other.resources.stream().allMatch(this::coversResource)
                && (names.isEmpty() || (!other.names.isEmpty() && names.containsAll(other.names)))
                && other.paths.stream().allMatch(this::coversPath);
    }

    private boolean coversResource(String resource) {
        int slash = resource.indexOf('/');
        return containsOrWildcard(resources, resource)
                || (slash >= 0 && resources.contains(WILDCARD + resource.substring(slash)));
    }

    private boolean coversPath(String path) {
        for (String each : paths) {
            if (each.equals(path)
                    || (each.endsWith(WILDCARD) && path.startsWith(each.substring(0, each.length() - 1)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean containsOrWildcard(List<String> values, String one) {
        return values.contains(one) || values.contains(WILDCARD);
    }

    private static boolean containsAllOrWildcard(List<String> values, List<String> others) {
        return values.contains(WILDCARD) || values.containsAll(others);
    }

    /** Formats the rule for error messages. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        appendField("APIGroups", groups, parts);
        appendField("Resources", resources, parts);
        appendField("NonResourceURLs", paths, parts);
        appendField("ResourceNames", names, parts);
        appendField("Verbs", verbs, parts);
        return "{" + String.join(", ", parts) + "}";
    }

    private static void appendField(String name, List<String> values, List<String> parts) {
        if (!values.isEmpty()) {
            parts.add(name + ":" + formatQuotedList(values));
        }
    }

    /** Formats a list as Go prints it. */
    static String formatQuotedList(List<String> values) {
        return values.stream().map(Json::quote).collect(Collectors.joining(" ", "[", "]"));
    }
}
