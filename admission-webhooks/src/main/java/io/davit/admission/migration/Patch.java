package io.davit.admission.migration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * JSON Patch operations that apply if a condition holds.
 *
 * @param operationsExpr a CEL expression of type {@code list(JSONPatch)}
 * @param region see {@link PatchLocation}
 */
record Patch(String condition, String operationsExpr, Effect effect, String region) {

    enum Effect {
        /** Creates an empty parent. */
        PREPARE,
        /** Sets or removes a value, whose parent must exist. */
        WRITE,
        /** Changes the existing elements of a list. */
        UPDATE
    }

    Patch onlyIf(String other) {
        return new Patch(Cel.all(other, condition), operationsExpr, effect, region);
    }

    /** Returns the expression for all operations, in order. */
    static String toExpression(List<Patch> patches) {
        List<Patch> merged = new ArrayList<>();
        for (Patch each : patches) {
            if (!merged.isEmpty() && merged.getLast().condition.equals(each.condition)) {
                merged.add(new Patch(
                        each.condition,
                        concatOperations(merged.removeLast().operationsExpr, each.operationsExpr),
                        each.effect,
                        each.region));
            } else if (!each.condition.equals(Cel.FALSE)) {
                merged.add(each);
            }
        }
        return Cel.concat(merged.stream()
                .map(each -> Cel.conditional(each.condition, each.operationsExpr, Cel.EMPTY_LIST))
                .toList());
    }

    private static String concatOperations(String first, String second) {
        return Stream.of(first, second)
                        .allMatch(each -> CelSyntax.maskNestedContent(each).matches("\\[\\$+]"))
                ? first.substring(0, first.length() - 1) + ", " + second.substring(1)
                : Cel.concat(List.of(first, second));
    }

    /** Repeats patches for the selected elements of a list. The result has one patch for each region. */
    static List<Patch> repeatPerElement(List<Patch> patches, CelLoop loop, String selected, boolean descending) {
        Map<String, List<Patch>> byRegion = patches.stream()
                .filter(each -> !each.condition.equals(Cel.FALSE))
                .collect(Collectors.groupingBy(Patch::region, LinkedHashMap::new, Collectors.toList()));
        return byRegion.entrySet().stream()
                .map(each -> new Patch(
                        Cel.TRUE,
                        loop.map(selected, toExpression(each.getValue())) + (descending ? ".reverse()" : "")
                                + ".flatten()",
                        Effect.UPDATE,
                        each.getKey()))
                .toList();
    }
}
