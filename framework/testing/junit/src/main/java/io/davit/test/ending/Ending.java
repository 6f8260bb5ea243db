package io.davit.test.ending;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The final state of a run, normalized so that runs at different times and in different namespaces can be compared. */
public record Ending(List<Item> items) {

    private static final Pattern TIMESTAMP_PATTERN =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?(Z|[+-]\\d\\d:\\d\\d)");

    public Ending {
        items = List.copyOf(items);
    }

    /** @param runNamespace the run's namespace, which becomes {@code ~} wherever it is named; times become {@code <time>} */
    public static Ending of(Collection<Item> items, String runNamespace) {
        return new Ending(items.stream()
                .map(item -> {
                    Map<String, String> fields = new TreeMap<>();
                    item.fields()
                            .forEach((path, value) ->
                                    fields.put(normalize(path, runNamespace), normalize(value, runNamespace)));
                    return new Item(item.group(), normalize(item.name(), runNamespace), fields, item.isSecret());
                })
                .toList());
    }

    /** Returns the final state without the items that existed before the run. */
    public Ending without(Ending before) {
        List<Item> left = new ArrayList<>(items);
        before.items().forEach(left::remove);
        return new Ending(left);
    }

    /** @param paths such as {@code status.size} */
    public Ending ignoring(List<String> paths) {
        return new Ending(items.stream()
                .map(item -> {
                    Map<String, String> fields = new TreeMap<>(item.fields());
                    fields.keySet().removeIf(field -> paths.stream().anyMatch(path -> isWithinPath(field, "." + path)));
                    return new Item(item.group(), item.name(), fields, item.isSecret());
                })
                .toList());
    }

    /** @param groups kinds, such as {@code Job}, and fields of fakes, such as {@code FakeVault.sessions} */
    public Ending withoutGroups(List<String> groups) {
        return new Ending(items.stream()
                .filter(item -> !groups.contains(item.group().replace(OutsideWorld.ENTRY_PREFIX, "")))
                .toList());
    }

    static boolean isWithinPath(String field, String path) {
        return field.equals(path) || field.startsWith(path + ".") || field.startsWith(path + "[");
    }

    /** Returns the union with another state. */
    public Ending with(Ending other) {
        List<Item> all = new ArrayList<>(items);
        all.addAll(other.items());
        return new Ending(all);
    }

    private static String normalize(String text, String runNamespace) {
        return TIMESTAMP_PATTERN.matcher(text.replace(runNamespace, "~")).replaceAll("<time>");
    }
}
