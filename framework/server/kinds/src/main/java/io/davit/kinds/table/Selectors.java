package io.davit.kinds.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Formats label selectors in the syntax of {@code kubectl -l}, such as {@code app=web,tier in (a,b),!old}. */
public final class Selectors {

    private Selectors() {}

    /** Formats the selector; returns {@code <none>} if it is empty, and {@code <error>} if it is invalid. */
    public static String formatOrNone(JsonNode selector) {
        List<Requirement> all = requirements(selector);
        if (all.stream().anyMatch(each -> each.text.isEmpty())) {
            return "<error>";
        }
        return all.isEmpty() ? Cells.NONE : join(all);
    }

    /** Formats the selector; returns an empty string if it is empty or invalid. */
    public static String formatOrEmpty(JsonNode selector) {
        List<Requirement> all = requirements(selector);
        return all.stream().anyMatch(each -> each.text.isEmpty()) ? "" : join(all);
    }

    private static List<Requirement> requirements(JsonNode selector) {
        List<Requirement> all = new ArrayList<>();
        selector.path("matchLabels")
                .properties()
                .forEach(e -> all.add(new Requirement(
                        e.getKey(), e.getKey() + "=" + e.getValue().asString(""))));
        selector.path("matchExpressions").forEach(e -> all.add(toRequirement(e)));
        all.sort(Comparator.comparing(Requirement::key));
        return all;
    }

    private static Requirement toRequirement(JsonNode expression) {
        String key = Cells.stringAt(expression, "key");
        String values = "(" + String.join(",", new TreeSet<>(Cells.toStrings(expression.path("values")))) + ")";
        return new Requirement(
                key,
                switch (Cells.stringAt(expression, "operator")) {
                    case "In" -> key + " in " + values;
                    case "NotIn" -> key + " notin " + values;
                    case "Exists" -> key;
                    case "DoesNotExist" -> "!" + key;
                    default -> "";
                });
    }

    private static String join(List<Requirement> all) {
        return String.join(",", all.stream().map(Requirement::text).toList());
    }

    private record Requirement(String key, String text) {}
}
