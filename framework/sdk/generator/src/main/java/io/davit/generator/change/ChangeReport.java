package io.davit.generator.change;

import io.davit.generator.change.BreakingChange.Impact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renders breaking changes as one line for each cause. Against the CRDs of another generator, one cause can affect
 * hundreds of fields.
 *
 * @param embeddedTypeAt returns the Kubernetes type of a field such as {@code cronjobs.example.com/v1.spec.env[*]}
 */
public record ChangeReport(Function<String, Optional<String>> embeddedTypeAt) {

    private static final String STRICT_TYPES_LINE =
            "strictEmbeddedTypes adds the required fields, list keys and defaults of Kubernetes types to %s;"
                    + " fix the stored objects first, or set it to false";

    private record Cause(String problem, String remedy, Impact impact) {}

    /**
     * Returns the lines, the most harmful first.
     *
     * @param withoutStrictTypes the changes that would remain if {@code strictEmbeddedTypes} were false
     */
    public List<String> render(List<BreakingChange> changes, Set<BreakingChange> withoutStrictTypes) {
        Map<Boolean, List<BreakingChange>> byRemaining = changes.stream()
                .sorted(Comparator.comparing(BreakingChange::impact))
                .collect(Collectors.partitioningBy(withoutStrictTypes::contains));
        List<String> lines = new ArrayList<>();
        groupBy(
                        byRemaining.getOrDefault(true, List.of()),
                        each -> new Cause(each.problem(), each.remedy(), each.impact()))
                .forEach((cause, group) -> lines.add(
                        group.size() == 1
                                ? group.getFirst().toString()
                                : "each of %s %s; %s"
                                        .formatted(listLocations(group), cause.problem(), cause.remedy())));
        List<BreakingChange> ofStrictTypes = byRemaining.getOrDefault(false, List.of());
        if (!ofStrictTypes.isEmpty()) {
            lines.add(STRICT_TYPES_LINE.formatted(listLocations(ofStrictTypes)));
        }
        return lines;
    }

    /** Names every field that loses data, and counts the restricted fields of a Kubernetes type. */
    private String listLocations(List<BreakingChange> changes) {
        List<String> locations = new ArrayList<>();
        groupBy(
                        changes,
                        each -> each.impact() == Impact.LOSS ? each.location() : outermostEmbeddedType(each.location()))
                .forEach((location, group) -> {
                    long fields = group.stream()
                            .map(BreakingChange::location)
                            .distinct()
                            .count();
                    locations.add(
                            fields == 1 ? group.getFirst().location() : "%s (%d fields)".formatted(location, fields));
                });
        return groupBy(locations, ChangeReport::versionOf).entrySet().stream()
                .map(version -> version.getValue().stream()
                        .map(location -> location.substring(version.getKey().length()))
                        .collect(Collectors.joining(", ", version.getKey(), "")))
                .collect(Collectors.joining(", "));
    }

    /** Returns the start of a location up to the field, such as {@code "webpages.example.com v1 "}, or all of it. */
    private static String versionOf(String location) {
        int end = location.indexOf(' ', location.indexOf(' ') + 1);
        return end < 0 ? location : location.substring(0, end + 1);
    }

    private String outermostEmbeddedType(String location) {
        String field = location.replaceFirst(" ", "/").replaceFirst(" ", ".");
        for (int end = field.indexOf('.'); end >= 0; end = field.indexOf('.', end + 1)) {
            if (embeddedTypeAt.apply(field.substring(0, end)).isPresent()) {
                return location.substring(0, end);
            }
        }
        return location;
    }

    private static <K, T> Map<K, List<T>> groupBy(List<T> items, Function<T, K> key) {
        return items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }
}
