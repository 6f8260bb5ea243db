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
final class StepSorter {

    private StepSorter() {}

    static List<Step> sort(Class<?> type, List<Step> steps, List<String> errors) {
        Map<String, Step> unsortedByName = new LinkedHashMap<>();
        steps.stream()
                .sorted(Comparator.comparing(Step::role).thenComparing(Step::name))
                .forEach(step -> unsortedByName.put(step.name(), step));
        List<Step> ordered = new ArrayList<>();
        while (!unsortedByName.isEmpty()) {
            Optional<Step> next = unsortedByName.values().stream()
                    .filter(step -> step.inputStepNames().noneMatch(unsortedByName::containsKey))
                    .findFirst();
            if (next.isEmpty()) {
                errors.add(
                        type.getSimpleName() + "." + describeCycle(unsortedByName)
                                + " form a dependency cycle; to take a method's objects before it runs, annotate the parameter with @Live");
                return List.of();
            }
            ordered.add(next.get());
            unsortedByName.remove(next.get().name());
        }
        return List.copyOf(ordered);
    }

    /** Follows unresolved dependencies until a method repeats, and describes that cycle. */
    private static String describeCycle(Map<String, Step> unsortedByName) {
        List<String> path = new ArrayList<>();
        Step current = unsortedByName.values().iterator().next();
        while (!path.contains(current.name())) {
            path.add(current.name());
            current = current.inputStepNames()
                    .map(unsortedByName::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow();
        }
        return path.subList(path.indexOf(current.name()), path.size()).stream()
                .sorted()
                .collect(Collectors.joining(" and ."));
    }
}
