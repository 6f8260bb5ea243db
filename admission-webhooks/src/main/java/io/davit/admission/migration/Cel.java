package io.davit.admission.migration;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Builds CEL expressions. */
final class Cel {

    static final String TRUE = "true";
    static final String FALSE = "false";
    static final String METADATA = "dyn(object != null ? object : oldObject).?metadata";

    /** The name of a Namespace, or the namespace of any other object. */
    static final String NAMESPACE = "request.?namespace.orValue('')";

    private Cel() {}

    static String all(List<String> terms) {
        return joined(terms, " && ", TRUE, FALSE);
    }

    static String any(List<String> terms) {
        return joined(terms, " || ", FALSE, TRUE);
    }

    private static String joined(List<String> terms, String operator, String neutral, String decisive) {
        List<String> needed =
                terms.stream().filter(each -> !each.equals(neutral)).distinct().toList();
        if (needed.contains(decisive)) {
            return decisive;
        }
        return switch (needed.size()) {
            case 0 -> neutral;
            case 1 -> needed.getFirst();
            default -> needed.stream().map(Cel::grouped).collect(Collectors.joining(operator));
        };
    }

    static String not(String term) {
        return switch (term) {
            case TRUE -> FALSE;
            case FALSE -> TRUE;
            default -> "!" + grouped(term);
        };
    }

    /** A comment would swallow a parenthesis on its line. */
    static String grouped(String term) {
        return "(" + term.strip() + (term.contains("//") ? "\n)" : ")");
    }

    static String in(String value, List<String> candidates) {
        return candidates.size() == 1
                ? value + " == " + string(candidates.getFirst())
                : value + " in " + candidates.stream().map(Cel::string).toList();
    }

    /** Tests a string against patterns in which {@code *} is any text and {@code ?} is any character. */
    static String matchesAny(String value, List<String> patterns) {
        if (patterns.stream().noneMatch(Cel::hasWildcard)) {
            return in(value, patterns);
        }
        return value + ".matches("
                + string(patterns.stream().map(Cel::regex).collect(Collectors.joining("|", "(?s)^(", ")$"))) + ")";
    }

    static boolean hasWildcard(String pattern) {
        return pattern.contains("*") || pattern.contains("?");
    }

    private static String regex(String pattern) {
        return pattern.replaceAll("[\\\\.+()|\\[\\]{}^$]", "\\\\$0")
                .replace("?", ".")
                .replace("*", ".*");
    }

    /** Tests that a map has an entry for each key and value, both of which may have wildcards. */
    static String hasEntries(String map, JsonNode entries) {
        return all(entries.propertyStream()
                .map(each -> "%s.exists(k, %s && %s)"
                        .formatted(
                                map,
                                matchesAny("k", List.of(each.getKey())),
                                matchesAny(map + "[k]", List.of(each.getValue().asString("")))))
                .toList());
    }

    /** Tests labels against a label selector. */
    static String selects(JsonNode selector, String labels) {
        Fields.allowOnly(selector, "selector", "matchLabels", "matchExpressions");
        Fields.allowOnly(
                selector.path("matchLabels"),
                "matchLabels",
                selector.path("matchLabels").propertyNames().toArray(String[]::new));
        List<String> terms = new ArrayList<>(List.of(hasEntries(labels, selector.path("matchLabels"))));
        for (JsonNode each : Fields.list(selector, "matchExpressions")) {
            String key = string(each.path("key").asString(""));
            String exists = key + " in " + labels;
            String in = exists + " && " + in(labels + "[" + key + "]", Fields.strings(each, "values"));
            terms.add(
                    switch (each.path("operator").asString("")) {
                        case "In" -> in;
                        case "NotIn" -> not(in);
                        case "Exists" -> exists;
                        case "DoesNotExist" -> not(exists);
                        default -> throw new NotConvertibleException("a selector has an invalid operator: " + each);
                    });
        }
        return all(terms);
    }

    /** Returns a literal of type {@code dyn}, because Kubernetes requires the elements of a literal to have one type. */
    static String literal(JsonNode value) {
        String text;
        if (value.isObject()) {
            text = joined(
                    value.propertyStream().map(each -> string(each.getKey()) + ": " + literal(each.getValue())),
                    "{",
                    "}");
        } else if (value.isArray()) {
            text = joined(value.valueStream().map(Cel::literal), "[", "]");
        } else {
            text = value.isString() ? string(value.asString()) : value.isMissingNode() ? "null" : Json.text(value);
        }
        return "dyn(" + text + ")";
    }

    private static String joined(Stream<String> elements, String open, String close) {
        return elements.collect(Collectors.joining(", ", open, close));
    }

    static String string(String text) {
        return text.matches("[ -~&&[^'\\\\]]*") ? "'" + text + "'" : Json.quote(text);
    }
}
