package io.davit.admission.migration;

import io.davit.admission.verdict.PolicyObjects;
import io.davit.model.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The variables and lookups that a translation adds to a policy. Only those that are used are written. */
final class DraftVariables {

    private static final String VARIABLE_PREFIX = "variables.";
    private static final Pattern REFERENCE_PATTERN = Pattern.compile("(?<![\\w.])variables\\.(\\w+)");

    private final Set<String> usedNames = new HashSet<>(Set.of(PolicyObjects.WORKLOAD_VARIABLE));
    private final Map<String, String> namesByExpression = new LinkedHashMap<>();
    private final Map<Lookup, String> namesByLookup = new LinkedHashMap<>();
    private boolean readsWorkload;

    private record Lookup(String apiVersion, String kind, String resource, String namespace) {}

    /** Keeps generated names apart from a variable of the original. */
    void reserveName(String name) {
        usedNames.add(name);
    }

    /** Returns the expression that reads the variable. */
    String declare(String name, String expression) {
        return VARIABLE_PREFIX + namesByExpression.computeIfAbsent(expression, _ -> allocateUniqueName(name));
    }

    String declareLookup(KindResolver.LookupResource served, String namespace) {
        return VARIABLE_PREFIX
                + namesByLookup.computeIfAbsent(
                        new Lookup(served.apiVersion(), served.kind(), served.resource(), namespace),
                        _ -> allocateUniqueName(served.resource() + "ByName"));
    }

    String declareWorkload() {
        readsWorkload = true;
        return VARIABLE_PREFIX + PolicyObjects.WORKLOAD_VARIABLE;
    }

    boolean readsWorkload() {
        return readsWorkload;
    }

    private String allocateUniqueName(String preferred) {
        String base = preferred.replaceAll("\\W", "_").replaceFirst("^(\\d.*|namespace|package|in|var|)$", "_$0");
        String name = base;
        for (int i = 2; !usedNames.add(name); i++) {
            name = base + i;
        }
        return name;
    }

    /** Replaces the variables in an expression by their definitions. Lookups remain. */
    String inline(String expression, JsonNode spec) {
        Map<String, String> definitions = new HashMap<>();
        namesByExpression.forEach((text, name) -> definitions.put(name, text));
        spec.path("variables")
                .forEach(each -> definitions.put(
                        each.path("name").asString(""), each.path("expression").asString("")));
        String result = expression;
        // Each round resolves one level, so a circular definition is left for the compiler to report.
        for (int round = 0; round < definitions.size(); round++) {
            for (MatchResult each : REFERENCE_PATTERN
                    .matcher(CelSyntax.maskStringsAndComments(result))
                    .results()
                    .toList()
                    .reversed()) {
                result = result.substring(0, each.start())
                        + Cel.parenthesizeIfNeeded(definitions
                                .getOrDefault(each.group(1), each.group())
                                .strip())
                        + result.substring(each.end());
            }
        }
        return result;
    }

    /** Returns the variables that an expression reads, as expressions. */
    static List<String> findReferences(String expression) {
        return REFERENCE_PATTERN
                .matcher(CelSyntax.maskStringsAndComments(expression))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    void writeTo(PolicyDraft draft) {
        Set<String> used = new HashSet<>();
        Stream.of("expression", "messageExpression", "valueExpression")
                .flatMap(field -> draft.spec().findValues(field).stream())
                .forEach(each -> used.addAll(findReferences(each.asString(""))));
        for (Map.Entry<String, String> each :
                List.copyOf(namesByExpression.entrySet()).reversed()) {
            if (used.contains(VARIABLE_PREFIX + each.getValue())) {
                used.addAll(findReferences(each.getKey()));
                draft.spec()
                        .withArrayProperty("variables")
                        .insertObject(0)
                        .put("name", each.getValue())
                        .put("expression", CelFormatter.format(each.getKey()));
            }
        }
        StringBuilder lookups = new StringBuilder();
        namesByLookup.forEach((lookup, name) -> {
            if (used.contains(VARIABLE_PREFIX + name)) {
                lookups.append("%s: {apiVersion: %s, kind: %s%s}\n"
                        .formatted(
                                name,
                                lookup.apiVersion,
                                lookup.kind,
                                lookup.namespace.isEmpty() ? "" : ", namespace: " + Json.quote(lookup.namespace)));
                draft.addNote("reads " + lookup.resource + " of " + lookup.apiVersion
                        + "; add them to policies.reads in the chart of the webhook service");
            }
        });
        if (!lookups.isEmpty()) {
            draft.annotate(PolicyObjects.LOOKUPS_ANNOTATION, lookups.toString());
        }
    }
}
