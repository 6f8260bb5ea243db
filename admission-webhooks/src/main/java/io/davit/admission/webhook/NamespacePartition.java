package io.davit.admission.webhook;

import io.davit.admission.verdict.Selectors;
import io.davit.model.selector.Requirement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Divides all namespaces into disjoint parts, so that a selector selects either all or none of each part.
 *
 * @param parts each as the requirements of a selector
 * @param selectors those for which this holds; others would have needed too many parts
 */
record NamespacePartition(List<List<Requirement>> parts, Set<List<Requirement>> selectors) {

    private static final int MAX_PARTS = 12;

    static NamespacePartition bySelectors(List<List<Requirement>> selectors) {
        List<List<Requirement>> parts = List.of(List.of());
        Set<List<Requirement>> used = new HashSet<>();
        for (List<Requirement> selector : selectors) {
            List<List<Requirement>> finer = parts.stream()
                    .flatMap(part -> split(part, selector).stream())
                    .toList();
            if (!selector.isEmpty() && finer.size() <= MAX_PARTS) {
                parts = finer;
                used.add(selector);
            }
        }
        return new NamespacePartition(parts, used);
    }

    static boolean overlaps(List<Requirement> part, List<Requirement> selector) {
        return Selectors.isSatisfiable(concat(part, selector));
    }

    /** Selectors have no disjunction, so the rest of the part takes one piece for each requirement. */
    private static List<List<Requirement>> split(List<Requirement> part, List<Requirement> selector) {
        if (!overlaps(part, selector)) {
            return List.of(part);
        }
        List<List<Requirement>> parts = new ArrayList<>();
        List<Requirement> inside = part;
        for (Requirement each : selector) {
            List<Requirement> outside = concat(inside, List.of(Selectors.negate(each)));
            if (Selectors.isSatisfiable(outside)) {
                parts.add(outside);
                inside = concat(inside, List.of(each));
            }
        }
        parts.add(inside);
        return parts;
    }

    private static List<Requirement> concat(List<Requirement> one, List<Requirement> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }
}
