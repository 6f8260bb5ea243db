package io.davit.admission.migration;

import io.davit.admission.migration.KindResolver.Target;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code match} and {@code exclude} of a rule of a Kyverno ClusterPolicy.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/match-exclude/">Selecting Resources</a>
 */
final class KyvernoMatch {

    private static final String RESOURCES_FIELD = "resources";
    private static final String OPERATIONS_FIELD = "operations";
    private static final String NAMESPACE_SELECTOR_FIELD = "namespaceSelector";
    private static final Pattern VERSION_PATTERN = Pattern.compile("v\\d+((alpha|beta)\\d+)?|\\*");
    private static final List<String> CONNECT_SUBRESOURCES = List.of("exec", "attach", "portforward", "proxy");

    private final JsonNode rule;
    private final KindResolver kindResolver;
    private final List<JsonNode> filters;

    KyvernoMatch(JsonNode rule, KindResolver kindResolver) {
        this.rule = rule;
        this.kindResolver = kindResolver;
        this.filters = parseFilters(rule.path("match"));
    }

    private static List<JsonNode> parseFilters(JsonNode match) {
        for (String operator : List.of("any", "all")) {
            if (Fields.isSet(match.path(operator))) {
                Fields.rejectUnknownFields(match, "next to " + operator + ", match", operator);
                return Fields.list(match, operator);
            }
        }
        return Fields.isSet(match) ? List.of(match) : List.of();
    }

    /** Returns whether the rule lets Kyverno generate rules for pod controllers from its policy. */
    static boolean allowsAutogen(JsonNode rule) {
        return Stream.concat(parseFilters(rule.path("match")).stream(), parseFilters(rule.path("exclude")).stream())
                .map(each -> each.path(RESOURCES_FIELD))
                .noneMatch(each -> Stream.of("name", "names", "selector", "annotations")
                                .anyMatch(field -> Fields.isSet(each.path(field)))
                        || (each.path("kinds").size() > 1
                                && Fields.strings(each, "kinds").stream()
                                        .anyMatch(kind -> kind.equals("Pod") || kind.endsWith("/Pod"))));
    }

    List<Target> targets() {
        return filters.stream().flatMap(each -> targets(each).stream()).toList();
    }

    private List<Target> targets(JsonNode filter) {
        return Fields.strings(filter.path(RESOURCES_FIELD), "kinds").stream()
                .flatMap(each -> resolveKindSelector(each).stream())
                .toList();
    }

    /** Parses {@code [[group/]version/]Kind[/subresource]}. */
    private List<Target> resolveKindSelector(String selector) {
        List<String> parts = new ArrayList<>(List.of(selector.split("/", -1)));
        String last = parts.getLast();
        String subresource = "";
        if (parts.size() > 1 && (last.matches("[a-z]+") || (last.equals("*") && endsWithSubresource(parts)))) {
            subresource = parts.removeLast();
        } else if (last.contains(".")) {
            subresource = last.substring(last.indexOf('.') + 1);
            parts.set(parts.size() - 1, last.substring(0, last.indexOf('.')));
        }
        String kind = parts.removeLast();
        String version = parts.isEmpty() ? KindResolver.WILDCARD : parts.removeLast();
        String group = parts.isEmpty() ? KindResolver.WILDCARD : parts.removeLast();
        if (!parts.isEmpty()
                || !kind.matches("[A-Z*].*")
                || !VERSION_PATTERN.matcher(version).matches()) {
            throw new NotConvertibleException("the kind " + selector + " is not of the form group/version/Kind");
        }
        List<Target> targets = kindResolver.resolve(group, version, kind, subresource);
        if (targets.isEmpty()) {
            throw new NotConvertibleException("the kind " + selector + " is not a resource of this Kubernetes version");
        }
        return targets;
    }

    /** Tells {@code Pod/*} from {@code v1/*}. */
    private static boolean endsWithSubresource(List<String> parts) {
        return parts.get(parts.size() - 2).matches("[A-Z].*") || parts.size() == 4 || parts.equals(List.of("*", "*"));
    }

    /**
     * Adds resource rules that cover the match, and conditions for whatever the rules cannot express.
     *
     * @param relevant selects the operations on which the rule can have an effect
     * @return the matched operations
     */
    List<String> addRulesAndConditionsTo(PolicyDraft draft, Predicate<String> relevant) {
        if (targets().isEmpty()) {
            throw new NotConvertibleException("match has no kinds");
        }
        boolean any = Fields.isSet(rule.at("/match/any"));
        boolean single = filters.size() == 1;
        Set<String> matched = new LinkedHashSet<>();
        List<String> terms = new ArrayList<>();
        for (JsonNode filter : filters) {
            List<Target> targets = targets(filter);
            if (any && targets.isEmpty()) {
                throw new NotConvertibleException("an entry of match.any has no kinds");
            }
            for (Target target : targets) {
                List<String> operations = resolveOperations(filter, target, draft).stream()
                        .filter(relevant)
                        .toList();
                if (!operations.isEmpty()) {
                    draft.addResourceRule(target, operations);
                    matched.addAll(operations);
                }
            }
            JsonNode rest = single ? moveToMatchConstraints(filter, targets, draft) : filter;
            terms.add(translateFilter(rest, draft));
        }
        draft.addMatchCondition("kyverno-match", any ? Cel.any(terms) : Cel.all(terms));
        List<String> excluded = parseFilters(rule.path("exclude")).stream()
                .map(each -> each.valueStream().anyMatch(Fields::isSet) ? translateFilter(each, draft) : Cel.FALSE)
                .toList();
        draft.addMatchCondition(
                "kyverno-exclude",
                Cel.not(Fields.isSet(rule.at("/exclude/all")) ? Cel.all(excluded) : Cel.any(excluded)));
        if (matched.isEmpty()) {
            throw new NotConvertibleException("it has no effect on the operations that it matches");
        }
        if (matched.contains(VariableScope.DELETE_OPERATION)
                && !rule.toString().contains(VariableScope.DELETE_OPERATION)) {
            draft.addNote("specifies no operations, so it also checks deletions, as in Kyverno");
        }
        return List.copyOf(matched);
    }

    /** Returns what remains of the only filter after the match constraints have taken their part. */
    private static JsonNode moveToMatchConstraints(JsonNode filter, List<Target> targets, PolicyDraft draft) {
        JsonNode rest = filter.deepCopy();
        if (rest.path(RESOURCES_FIELD) instanceof ObjectNode resources) {
            resources.remove(OPERATIONS_FIELD);
            JsonNode selector = resources.path(NAMESPACE_SELECTOR_FIELD);
            if (targets.stream().allMatch(Target::namespaced)
                    && Fields.isSet(selector)
                    && !Wildcards.containsWildcard(selector.toString())) {
                draft.matchConstraints().set(NAMESPACE_SELECTOR_FIELD, resources.remove(NAMESPACE_SELECTOR_FIELD));
            }
            if (targets.stream().allMatch(Target::isExact)
                    && targets.stream()
                            .noneMatch(each -> each.resource().equals("namespaces") && Fields.isSet(selector))) {
                resources.remove("kinds");
            }
        }
        return rest;
    }

    private List<String> resolveOperations(JsonNode filter, Target target, PolicyDraft draft) {
        List<String> named = Fields.strings(filter.path(RESOURCES_FIELD), OPERATIONS_FIELD);
        if (!named.isEmpty()) {
            return named;
        }
        if (CONNECT_SUBRESOURCES.contains(target.subresource())) {
            return List.of("CONNECT");
        }
        List<String> operations = new ArrayList<>(List.of("CREATE", "UPDATE"));
        if (target.subresource().equals(KindResolver.WILDCARD)) {
            operations.add("CONNECT");
        }
        if (rule.toString().contains("DELETE") || !rule.path("validate").hasNonNull("cel")) {
            operations.add("DELETE");
        } else {
            draft.addNote("specifies no operations, and matches " + String.join(", ", operations) + " but not DELETE");
        }
        return operations;
    }

    private String translateFilter(JsonNode filter, PolicyDraft draft) {
        Fields.rejectUnknownFields(filter, "match or exclude", RESOURCES_FIELD, "subjects", "roles", "clusterRoles");
        JsonNode resources = filter.path(RESOURCES_FIELD);
        Fields.rejectUnknownFields(
                resources,
                RESOURCES_FIELD,
                "kinds",
                OPERATIONS_FIELD,
                "name",
                "names",
                "namespaces",
                "annotations",
                "selector",
                NAMESPACE_SELECTOR_FIELD);
        String name = Cel.METADATA_EXPR + ".?name.orValue(" + Cel.METADATA_EXPR + ".?generateName.orValue(''))";
        List<String> terms = new ArrayList<>();
        List<Target> targets = targets(filter);
        if (!targets.isEmpty()) {
            terms.add(Cel.any(targets.stream().map(Target::matchExpr).toList()));
        }
        terms.add(matchesAnyExpr("request.operation", Fields.strings(resources, OPERATIONS_FIELD)));
        terms.add(matchesAnyExpr(name, Fields.strings(resources, "names")));
        terms.add(matchesAnyExpr(
                name,
                Stream.of(resources.path("name").asString(""))
                        .filter(each -> !each.isEmpty())
                        .toList()));
        terms.add(matchesAnyExpr(Cel.NAMESPACE_EXPR, Fields.strings(resources, "namespaces")));
        terms.add(Cel.hasEntriesExpr(Cel.METADATA_EXPR + ".?annotations.orValue({})", resources.path("annotations")));
        terms.add(Cel.matchesSelectorExpr(resources.path("selector"), Cel.METADATA_EXPR + ".?labels.orValue({})"));
        if (Fields.isSet(resources.path(NAMESPACE_SELECTOR_FIELD))) {
            if (Stream.concat(targets.stream(), targets().stream())
                    .anyMatch(each -> each.resource().equals("namespaces"))) {
                throw new NotConvertibleException(
                        "the meaning of a namespaceSelector for Namespaces depends on the Kyverno version");
            }
            terms.add(Cel.matchesSelectorExpr(
                    resources.path(NAMESPACE_SELECTOR_FIELD),
                    "(dyn(namespaceObject) == null ? dyn({}) : dyn(namespaceObject).metadata.?labels.orValue({}))"));
        }
        if (Fields.isSet(filter.path("subjects"))) {
            terms.add(Cel.any(Fields.list(filter, "subjects").stream()
                    .map(KyvernoMatch::translateSubject)
                    .toList()));
        }
        for (String field : List.of("roles", "clusterRoles")) {
            if (Fields.isSet(filter.path(field))) {
                terms.add(CelLoop.anyOf(
                        UserRoles.declareVariable(field, draft, kindResolver),
                        role -> Cel.in(role.cel(), Fields.strings(filter, field))));
            }
        }
        return Cel.all(terms);
    }

    private static String matchesAnyExpr(String value, List<String> patterns) {
        return patterns.isEmpty() ? Cel.TRUE : Wildcards.matchesAnyExpr(value, patterns);
    }

    private static String translateSubject(JsonNode subject) {
        String name = subject.path("name").asString("");
        String user = "request.userInfo.?username.orValue('')";
        return switch (subject.path("kind").asString("")) {
            case "User" -> Wildcards.matchesAnyExpr(user, List.of(name));
            case "Group" ->
                "request.userInfo.?groups.orValue([]).exists(g, " + Wildcards.matchesAnyExpr("g", List.of(name)) + ")";
            case "ServiceAccount" ->
                Wildcards.matchesAnyExpr(
                        user,
                        List.of("system:serviceaccount:"
                                + subject.path("namespace").asString("") + ":" + name));
            default -> throw new NotConvertibleException("a subject has an invalid kind: " + subject);
        };
    }
}
