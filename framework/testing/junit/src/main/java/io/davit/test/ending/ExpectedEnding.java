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

    private final Ending first;
    private final Ending second;
    private final List<String> ignored;
    private final Map<FieldOf, String> values;
    private final Map<FieldOf, String> others;

    /** Derives the expected state from two fault-free runs. */
    public ExpectedEnding(Ending first, Ending second) {
        this(first, second, List.of());
    }

    /** @param ignored paths of fields that may differ */
    public ExpectedEnding(Ending first, Ending second, List<String> ignored) {
        this.first = first;
        this.second = second;
        this.ignored = List.copyOf(ignored);
        this.values = values(labelled(first));
        this.others = values(labelled(second));
    }

    /**
     * @param item the item's label, which is the same in every run
     */
    private record FieldOf(String item, String path) implements Comparable<FieldOf> {

        @Override
        public int compareTo(FieldOf other) {
            int byItem = item.compareTo(other.item);
            return byItem == 0 ? path.compareTo(other.path) : byItem;
        }

        @Override
        public String toString() {
            return path.isEmpty() ? item : item + " " + path;
        }
    }

    /** Returns one line per difference, or none if the run ended as expected. */
    public List<String> differences(Ending end) {
        Map<String, Item> expected = labelled(first);
        Map<String, Item> present = labelled(end);
        List<String> differences = new ArrayList<>(numbers(end));
        if (differences.isEmpty()) {
            List<String> missing = names(expected, present);
            if (!missing.isEmpty()) {
                differences.add(
                        String.join(", ", names(present, expected)) + " instead of " + String.join(", ", missing));
            }
        }
        Map<FieldOf, String> found = values(present);
        present.forEach((label, item) -> {
            if (expected.containsKey(label)) {
                differences.addAll(fields(label, item, found));
            }
        });
        differences.addAll(partings(found));
        return differences;
    }

    /** Describes the groups whose number of items differs. */
    private List<String> numbers(Ending end) {
        Map<String, List<Item>> expected = grouped(first);
        Map<String, List<Item>> present = grouped(end);
        return Stream.of(expected, present)
                .flatMap(groups -> groups.keySet().stream())
                .distinct()
                .flatMap(group -> {
                    int wanted = expected.getOrDefault(group, List.of()).size();
                    List<Item> there = present.getOrDefault(group, List.of());
                    String names = there.stream()
                            .map(Item::name)
                            .filter(name -> !name.isEmpty())
                            .collect(Collectors.joining(", "));
                    return there.size() == wanted
                            ? Stream.empty()
                            : Stream.of("%s: %d instead of %d%s"
                                    .formatted(group, there.size(), wanted, names.isEmpty() ? "" : " (" + names + ")"));
                })
                .toList();
    }

    private List<String> fields(String label, Item item, Map<FieldOf, String> found) {
        List<String> differences = new ArrayList<>();
        Stream.of(values, found)
                .flatMap(all -> all.keySet().stream())
                .filter(place -> place.item().equals(label))
                .distinct()
                .sorted()
                .filter(place -> Objects.equals(values.get(place), others.get(place)))
                .filter(place -> !Objects.equals(values.get(place), found.get(place)))
                .forEach(place -> differences.add(place
                        + (item.isSecret()
                                ? " has a different value"
                                : ": %s instead of %s".formatted(text(found.get(place)), text(values.get(place))))));
        return differences;
    }

    private static String text(@Nullable String value) {
        return value == null ? "nothing" : "'" + value + "'";
    }

    /** Returns the fields that were equal to each other in both fault-free runs, but differ in this one. */
    private List<String> partings(Map<FieldOf, String> found) {
        Map<String, FieldOf> leaders = new HashMap<>();
        List<String> partings = new ArrayList<>();
        for (Map.Entry<FieldOf, String> each : new TreeMap<>(values).entrySet()) {
            FieldOf place = each.getKey();
            String value = each.getValue();
            String other = others.get(place);
            if (other == null || value.equals(other)) {
                continue;
            }
            FieldOf leader = leaders.putIfAbsent(value + "\n" + other, place);
            if (leader != null
                    && found.containsKey(place)
                    && found.containsKey(leader)
                    && !found.get(place).equals(found.get(leader))) {
                partings.add("%s and %s are no longer equal".formatted(leader, place));
            }
        }
        return partings;
    }

    /** Returns the names of the items that are in {@code of} but not in {@code without}. */
    private static List<String> names(Map<String, Item> of, Map<String, Item> without) {
        return of.entrySet().stream()
                .filter(each -> !without.containsKey(each.getKey()))
                .map(each -> each.getValue().toString())
                .toList();
    }

    private static Map<String, List<Item>> grouped(Ending end) {
        return end.items().stream()
                .collect(Collectors.groupingBy(Item::group, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns the items by stable labels. Items with random names are numbered in creation order. */
    private Map<String, Item> labelled(Ending end) {
        Map<String, Item> labelled = new LinkedHashMap<>();
        for (Item item : end.ignoring(ignored).items()) {
            String label = isIn(first, item) && isIn(second, item) ? item.toString() : "one " + item.group();
            String unique = label;
            for (int i = 2; labelled.containsKey(unique); i++) {
                unique = label + " (" + i + ")";
            }
            labelled.put(unique, item);
        }
        return labelled;
    }

    private static boolean isIn(Ending end, Item item) {
        return end.items().stream()
                .anyMatch(
                        each -> each.group().equals(item.group()) && each.name().equals(item.name()));
    }

    private static Map<FieldOf, String> values(Map<String, Item> items) {
        Map<FieldOf, String> values = new LinkedHashMap<>();
        items.forEach((label, item) ->
                item.fields().forEach((path, value) -> values.put(new FieldOf(label, path), value)));
        return values;
    }
}
