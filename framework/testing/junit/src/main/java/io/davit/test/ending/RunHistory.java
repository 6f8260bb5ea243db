package io.davit.test.ending;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the {@link DestructiveStep}s of a run from the states that its objects and fakes pass through. It is thread-safe. */
public final class RunHistory {

    private static final String REPLICAS = ".spec.replicas";

    private record Id(String group, String name) {

        static Id of(Item item) {
            return new Id(item.group(), item.name());
        }
    }

    private final List<DestructiveStep> steps = new ArrayList<>();
    private final Map<Id, Item> objects = new HashMap<>();
    private final Set<Id> deleted = new LinkedHashSet<>();
    private final Map<Id, Item> settled = new HashMap<>();
    private final Set<Item> seen = new HashSet<>();
    private Set<Id> entries = Set.of();

    /** Records an object as the test has written it. */
    public synchronized void applied(Item object) {
        objects.put(Id.of(object), object);
        deleted.remove(Id.of(object));
    }

    /**
     * Records an object as the operators have written it.
     *
     * @param generateName the prefix of its name if that is generated, or empty
     */
    public synchronized void written(Item object, String generateName) {
        seen.add(object);
        Item before = objects.put(Id.of(object), object);
        exists(object);
        if (before != null) {
            before.fields().forEach((path, value) -> compare(object, path, value));
        } else if (!generateName.isEmpty()) {
            deleted.stream()
                    .filter(id -> id.group().equals(object.group()) && id.name().startsWith(generateName))
                    .findFirst()
                    .ifPresent(this::recordRecreation);
        }
    }

    /** Records a deletion by the operators. It counts only if the object returns, because the final state shows the rest. */
    public synchronized void deleted(String kind, String name) {
        deleted.add(new Id(kind, name));
    }

    /** Records that an object exists, whoever has created it. */
    public synchronized void exists(Item object) {
        if (!object.fields().containsKey(".metadata.deletionTimestamp")) {
            recordRecreation(Id.of(object));
        }
    }

    private void recordRecreation(Id id) {
        if (deleted.remove(id)) {
            add(id, "", "was deleted and created again", false);
        }
    }

    private void compare(Item object, String path, String before) {
        String after = object.fields().get(path);
        if (before.equals(after)) {
            return;
        }
        if (path.startsWith(".data.") || path.startsWith(".binaryData.")) {
            add(Id.of(object), path, after == null ? "was removed" : "was replaced", !object.isSecret());
        } else if (object.group().equals("StatefulSet")
                && path.equals(REPLICAS)
                && after != null
                && Long.parseLong(after) < Long.parseLong(before)) {
            add(Id.of(object), path, "was reduced", false);
        }
    }

    /**
     * Records the state of the fakes.
     *
     * @param atTestStep whether the test may rely on these values. Until then, a repeated call may replace a value whose
     *     result was lost.
     */
    public synchronized void outside(List<Item> items, boolean atTestStep) {
        Map<Id, Item> existing = new LinkedHashMap<>();
        items.stream().filter(item -> !item.name().isEmpty()).forEach(item -> existing.put(Id.of(item), item));
        seen.addAll(existing.values());
        entries.stream().filter(id -> !existing.containsKey(id)).forEach(id -> add(id, "", "was removed", false));
        entries = existing.keySet();
        settled.keySet().retainAll(entries);
        existing.forEach((id, item) -> {
            if (!settled.getOrDefault(id, item).equals(item)) {
                settled.remove(id);
                add(id, "", "was replaced", true);
            }
        });
        if (atTestStep) {
            settled.putAll(existing);
        }
    }

    private void add(Id id, String path, String effect, boolean onlyIfRandom) {
        steps.add(new DestructiveStep(id.group(), id.name(), path, effect, onlyIfRandom));
    }

    public synchronized Snapshot snapshot() {
        return new Snapshot(List.copyOf(steps), Set.copyOf(seen));
    }

    /** @param seen every state of every item */
    public record Snapshot(List<DestructiveStep> steps, Set<Item> seen) {

        /** Returns the steps of which this run has more than each of two fault-free runs. */
        public List<DestructiveStep> beyond(Snapshot first, Snapshot second) {
            Predicate<DestructiveStep> isRelevant =
                    step -> !step.onlyIfRandom() || isRandom(first.values(step), second.values(step));
            return steps.stream()
                    .distinct()
                    .filter(isRelevant)
                    .filter(step -> exceeds(step::equals, first, second)
                            && exceeds(isRelevant.and(step::isEquivalentTo), first, second))
                    .toList();
        }

        /** A run that only skips an intermediate value does not make the field random. */
        private static boolean isRandom(Set<String> first, Set<String> second) {
            return !first.containsAll(second) && !second.containsAll(first);
        }

        private boolean exceeds(Predicate<DestructiveStep> counted, Snapshot first, Snapshot second) {
            return count(counted) > Math.max(first.count(counted), second.count(counted));
        }

        private long count(Predicate<DestructiveStep> counted) {
            return steps.stream().filter(counted).count();
        }

        private Set<String> values(DestructiveStep step) {
            return seen.stream()
                    .filter(item -> item.group().equals(step.group()))
                    .flatMap(item -> Stream.ofNullable(item.fields().get(step.path())))
                    .collect(Collectors.toSet());
        }
    }
}
