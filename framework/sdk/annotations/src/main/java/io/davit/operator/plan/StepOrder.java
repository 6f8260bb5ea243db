package io.davit.operator.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sorts methods topologically by their dependencies, breaking ties by role and then by name. */
final class StepOrder {

    private StepOrder() {}

    static List<Step> sort(Class<?> type, List<Step> steps, List<String> errors) {
        Map<String, Step> open = new LinkedHashMap<>();
        steps.stream()
                .sorted(Comparator.comparing(Step::role).thenComparing(Step::name))
                .forEach(step -> open.put(step.name(), step));
        List<Step> ordered = new ArrayList<>();
        while (!open.isEmpty()) {
            Optional<Step> next = open.values().stream()
                    .filter(step -> step.inputNames().noneMatch(open::containsKey))
                    .findFirst();
            if (next.isEmpty()) {
                errors.add(type.getSimpleName() + "." + describeCycle(open) + " form a dependency cycle");
                return List.of();
            }
            ordered.add(next.get());
            open.remove(next.get().name());
        }
        return List.copyOf(ordered);
    }

    /** Follows unresolved dependencies until a method repeats, and describes that cycle. */
    private static String describeCycle(Map<String, Step> open) {
        List<String> path = new ArrayList<>();
        Step at = open.values().iterator().next();
        while (!path.contains(at.name())) {
            path.add(at.name());
            at = at.inputNames()
                    .map(open::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow();
        }
        return path.subList(path.indexOf(at.name()), path.size()).stream()
                .sorted()
                .collect(Collectors.joining(" and ."));
    }
}
