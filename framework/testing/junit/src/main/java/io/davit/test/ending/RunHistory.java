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

    private static final String REPLICAS_PATH = ".spec.replicas";

    private record ItemId(String group, String name) {

        static ItemId of(Item item) {
            return new ItemId(item.group(), item.name());
        }
    }

    private final List<DestructiveStep> steps = new ArrayList<>();
    private final Map<ItemId, Item> latestObjects = new HashMap<>();
    private final Set<ItemId> deletedObjects = new LinkedHashSet<>();
    private final Map<ItemId, Item> externalItemsAtTestStep = new HashMap<>();
    private final Set<Item> seen = new HashSet<>();
    private Set<ItemId> externalItemIds = Set.of();

    /** Records an object as the test has written it. */
    public synchronized void applied(Item object) {
        latestObjects.put(ItemId.of(object), object);
        deletedObjects.remove(ItemId.of(object));
    }

    /**
     * Records an object as the operators have written it.
     *
     * @param generateName the prefix of its name if that is generated, or empty
     */
    public synchronized void written(Item object, String generateName) {
        seen.add(object);
        Item before = latestObjects.put(ItemId.of(object), object);
        exists(object);
        if (before != null) {
            before.fields().forEach((path, value) -> compareField(object, path, value));
        } else if (!generateName.isEmpty()) {
            deletedObjects.stream()
                    .filter(id -> id.group().equals(object.group()) && id.name().startsWith(generateName))
                    .findFirst()
                    .ifPresent(this::recordRecreation);
        }
    }

    /** Records a deletion by the operators. It counts only if the object returns, because the final state shows the rest. */
    public synchronized void deleted(String kind, String name) {
        deletedObjects.add(new ItemId(kind, name));
    }

    /** Records that an object exists, whoever has created it. */
    public synchronized void exists(Item object) {
        if (!object.fields().containsKey(".metadata.deletionTimestamp")) {
            recordRecreation(ItemId.of(object));
        }
    }

    private void recordRecreation(ItemId id) {
        if (deletedObjects.remove(id)) {
            addDestructiveStep(id, "", "was deleted and created again", false);
        }
    }

    private void compareField(Item object, String path, String before) {
        String after = object.fields().get(path);
        if (before.equals(after)) {
            return;
        }
        if (path.startsWith(".data.") || path.startsWith(".binaryData.")) {
            addDestructiveStep(
                    ItemId.of(object), path, after == null ? "was removed" : "was replaced", !object.isSecret());
        } else if (object.group().equals("StatefulSet")
                && path.equals(REPLICAS_PATH)
                && after != null
                && Long.parseLong(after) < Long.parseLong(before)) {
            addDestructiveStep(ItemId.of(object), path, "was reduced", false);
        }
    }

    /**
     * Records the state of the fakes.
     *
     * @param atTestStep whether the test may rely on these values. Until then, a repeated call may replace a value whose
     *     result was lost.
     */
    public synchronized void outside(List<Item> items, boolean atTestStep) {
        Map<ItemId, Item> existing = new LinkedHashMap<>();
        items.stream().filter(item -> !item.name().isEmpty()).forEach(item -> existing.put(ItemId.of(item), item));
        seen.addAll(existing.values());
        externalItemIds.stream()
                .filter(id -> !existing.containsKey(id))
                .forEach(id -> addDestructiveStep(id, "", "was removed", false));
        externalItemIds = existing.keySet();
        externalItemsAtTestStep.keySet().retainAll(externalItemIds);
        existing.forEach((id, item) -> {
            if (!externalItemsAtTestStep.getOrDefault(id, item).equals(item)) {
                externalItemsAtTestStep.remove(id);
                addDestructiveStep(id, "", "was replaced", true);
            }
        });
        if (atTestStep) {
            externalItemsAtTestStep.putAll(existing);
        }
    }

    private void addDestructiveStep(ItemId id, String path, String effect, boolean onlyIfRandom) {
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
                    step -> !step.onlyIfRandom() || isRandom(first.observedValues(step), second.observedValues(step));
            return steps.stream()
                    .distinct()
                    .filter(isRelevant)
                    .filter(step -> exceedsBaselines(step::equals, first, second)
                            && exceedsBaselines(isRelevant.and(step::isEquivalentTo), first, second))
                    .toList();
        }

        /** A run that only skips an intermediate value does not make the field random. */
        private static boolean isRandom(Set<String> first, Set<String> second) {
            return !first.containsAll(second) && !second.containsAll(first);
        }

        private boolean exceedsBaselines(Predicate<DestructiveStep> filter, Snapshot first, Snapshot second) {
            return countSteps(filter) > Math.max(first.countSteps(filter), second.countSteps(filter));
        }

        private long countSteps(Predicate<DestructiveStep> filter) {
            return steps.stream().filter(filter).count();
        }

        private Set<String> observedValues(DestructiveStep step) {
            return seen.stream()
                    .filter(item -> item.group().equals(step.group()))
                    .flatMap(item -> Stream.ofNullable(item.fields().get(step.path())))
                    .collect(Collectors.toSet());
        }
    }
}
