package io.davit.test.ending;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The expected final state of a test, learned from two fault-free runs.
 *
 * <p>Whatever is equal in both must be equal in every other run. Names and values that differ, such as passwords, are
 * random: only their count is compared, and those that were equal to each other must stay so.
 */
public final class ExpectedEnding {

    private final Ending firstBaseline;
    private final Ending secondBaseline;
    private final List<String> ignoredFields;
    private final Map<FieldKey, String> firstBaselineValues;
    private final Map<FieldKey, String> secondBaselineValues;

    /** Derives the expected state from two fault-free runs. */
    public ExpectedEnding(Ending first, Ending second) {
        this(first, second, List.of());
    }

    /** @param ignoredFields paths of fields that may differ */
    public ExpectedEnding(Ending firstBaseline, Ending secondBaseline, List<String> ignoredFields) {
        this.firstBaseline = firstBaseline;
        this.secondBaseline = secondBaseline;
        this.ignoredFields = List.copyOf(ignoredFields);
        this.firstBaselineValues = fieldValues(itemsByStableName(firstBaseline));
        this.secondBaselineValues = fieldValues(itemsByStableName(secondBaseline));
    }

    /**
     * @param item the item's label, which is the same in every run
     */
    private record FieldKey(String item, String path) implements Comparable<FieldKey> {

        @Override
        public int compareTo(FieldKey other) {
            int byItem = item.compareTo(other.item);
            return byItem == 0 ? path.compareTo(other.path) : byItem;
        }

        @Override
        public String toString() {
            return path.isEmpty() ? item : item + " " + path;
        }
    }

    /** Returns one line per difference, or none if the run ended as expected. */
    public List<String> differences(Ending state) {
        Map<String, Item> expected = itemsByStableName(firstBaseline);
        Map<String, Item> existing = itemsByStableName(state);
        List<String> differences = new ArrayList<>(describeCountDifferences(state));
        if (differences.isEmpty()) {
            List<String> missing = namesOnlyIn(expected, existing);
            if (!missing.isEmpty()) {
                differences.add(String.join(", ", namesOnlyIn(existing, expected)) + " instead of "
                        + String.join(", ", missing));
            }
        }
        Map<FieldKey, String> actualValues = fieldValues(existing);
        existing.forEach((label, item) -> {
            if (expected.containsKey(label)) {
                differences.addAll(describeFieldDifferences(label, item, actualValues));
            }
        });
        differences.addAll(describeDivergedFields(actualValues));
        return differences;
    }

    /** Describes the groups whose number of items differs. */
    private List<String> describeCountDifferences(Ending state) {
        Map<String, List<Item>> expected = itemsByGroup(firstBaseline);
        Map<String, List<Item>> existing = itemsByGroup(state);
        return Stream.of(expected, existing)
                .flatMap(groups -> groups.keySet().stream())
                .distinct()
                .flatMap(group -> {
                    int desired = expected.getOrDefault(group, List.of()).size();
                    List<Item> actual = existing.getOrDefault(group, List.of());
                    String names = actual.stream()
                            .map(Item::name)
                            .filter(name -> !name.isEmpty())
                            .collect(Collectors.joining(", "));
                    return actual.size() == desired
                            ? Stream.empty()
                            : Stream.of("%s: %d instead of %d%s"
                                    .formatted(
                                            group, actual.size(), desired, names.isEmpty() ? "" : " (" + names + ")"));
                })
                .toList();
    }

    private List<String> describeFieldDifferences(String label, Item item, Map<FieldKey, String> actualValues) {
        List<String> differences = new ArrayList<>();
        Stream.of(firstBaselineValues, actualValues)
                .flatMap(all -> all.keySet().stream())
                .filter(fieldKey -> fieldKey.item().equals(label))
                .distinct()
                .sorted()
                .filter(fieldKey ->
                        Objects.equals(firstBaselineValues.get(fieldKey), secondBaselineValues.get(fieldKey)))
                .filter(fieldKey -> !Objects.equals(firstBaselineValues.get(fieldKey), actualValues.get(fieldKey)))
                .forEach(fieldKey -> differences.add(fieldKey
                        + (item.isSecret()
                                ? " has a different value"
                                : ": %s instead of %s"
                                        .formatted(
                                                format(actualValues.get(fieldKey)),
                                                format(firstBaselineValues.get(fieldKey))))));
        return differences;
    }

    private static String format(@Nullable String value) {
        return value == null ? "nothing" : "'" + value + "'";
    }

    /** Returns the fields that were equal to each other in both fault-free runs, but differ in this one. */
    private List<String> describeDivergedFields(Map<FieldKey, String> actualValues) {
        Map<String, FieldKey> leaders = new HashMap<>();
        List<String> diverged = new ArrayList<>();
        for (Map.Entry<FieldKey, String> each : new TreeMap<>(firstBaselineValues).entrySet()) {
            FieldKey fieldKey = each.getKey();
            String value = each.getValue();
            String other = secondBaselineValues.get(fieldKey);
            if (other == null || value.equals(other)) {
                continue;
            }
            FieldKey leader = leaders.putIfAbsent(value + "\n" + other, fieldKey);
            if (leader != null
                    && actualValues.containsKey(fieldKey)
                    && actualValues.containsKey(leader)
                    && !actualValues.get(fieldKey).equals(actualValues.get(leader))) {
                diverged.add("%s and %s are no longer equal".formatted(leader, fieldKey));
            }
        }
        return diverged;
    }

    /** Returns the names of the items that are in {@code items} but not in {@code excluded}. */
    private static List<String> namesOnlyIn(Map<String, Item> items, Map<String, Item> excluded) {
        return items.entrySet().stream()
                .filter(each -> !excluded.containsKey(each.getKey()))
                .map(each -> each.getValue().toString())
                .toList();
    }

    private static Map<String, List<Item>> itemsByGroup(Ending state) {
        return state.items().stream()
                .collect(Collectors.groupingBy(Item::group, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns the items by stable labels. Items with random names are numbered in creation order. */
    private Map<String, Item> itemsByStableName(Ending state) {
        Map<String, Item> labelled = new LinkedHashMap<>();
        for (Item item : state.ignoring(ignoredFields).items()) {
            String label = contains(firstBaseline, item) && contains(secondBaseline, item)
                    ? item.toString()
                    : "one " + item.group();
            String unique = label;
            for (int i = 2; labelled.containsKey(unique); i++) {
                unique = label + " (" + i + ")";
            }
            labelled.put(unique, item);
        }
        return labelled;
    }

    private static boolean contains(Ending state, Item item) {
        return state.items().stream()
                .anyMatch(
                        each -> each.group().equals(item.group()) && each.name().equals(item.name()));
    }

    private static Map<FieldKey, String> fieldValues(Map<String, Item> items) {
        Map<FieldKey, String> values = new LinkedHashMap<>();
        items.forEach((label, item) ->
                item.fields().forEach((path, value) -> values.put(new FieldKey(label, path), value)));
        return values;
    }
}
