package io.davit.patch.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares random sequences of applies and updates with a reference model, in which an object is a map of leaf fields
 * and each manager owns a set of them.
 */
class OwnershipModelTest {

    private static final String STRING_SCHEMA = "{'type':'string'}";
    private static final String SCHEMA = "{'type':'object','properties':{'a':" + STRING_SCHEMA + ",'b':" + STRING_SCHEMA
            + ",'map':{'type':'object','additionalProperties':" + STRING_SCHEMA + "},"
            + "'deep':{'type':'object','properties':{'x':" + STRING_SCHEMA + ",'y':" + STRING_SCHEMA + "}},"
            + "'set':{'type':'array','x-kubernetes-list-type':'set','items':" + STRING_SCHEMA + "},"
            + "'keyed':{'type':'array','x-kubernetes-list-type':'map','x-kubernetes-list-map-keys':['id'],"
            + "'items':{'type':'object','properties':{'id':" + STRING_SCHEMA + ",'v':" + STRING_SCHEMA + "}}},"
            + "'whole':{'type':'array','items':" + STRING_SCHEMA + "}}}";

    private static final List<String> LEAF_PATHS =
            List.of("a", "b", "map.p", "map.q", "deep.x", "deep.y", "set[=\"s\"]", "set[=\"t\"]", "whole");
    private static final List<String> MANAGERS = List.of("one", "two", "three");

    /** The model's values and owners. */
    private final TreeMap<String, String> valuesByLeaf = new TreeMap<>();

    private final TreeMap<String, TreeSet<String>> leavesByManager = new TreeMap<>();

    @RepeatedTest(150)
    void objectAndOwnersMatchTheModel(RepetitionInfo info) {
        Random random = new Random(info.getCurrentRepetition());
        ApplyScenario scenario = ApplyScenario.of(SCHEMA);
        for (int step = 0; step < 25; step++) {
            String writer = MANAGERS.get(random.nextInt(MANAGERS.size()));
            TreeMap<String, String> appliedValues = randomEntries(random);
            if (random.nextInt(3) == 0) {
                TreeMap<String, String> next = new TreeMap<>(valuesByLeaf);
                next.keySet().removeIf(leaf -> random.nextInt(6) == 0);
                next.putAll(appliedValues);
                scenario.updateAs(writer, toSpecJson(next));
                updateModel(writer, next);
            } else {
                boolean force = random.nextInt(3) == 0;
                if (!force && hasConflictInModel(writer, appliedValues)) {
                    assertThatThrownBy(() -> scenario.applyAs(writer, toSpecJson(appliedValues)))
                            .isInstanceOf(ApiException.class);
                } else {
                    scenario.apply(writer, "v1", toSpecJson(appliedValues), force);
                    applyToModel(writer, appliedValues);
                    assertIdempotent(scenario, writer, appliedValues);
                }
            }
            assertThat(leavesOf(scenario)).isEqualTo(valuesByLeaf);
            assertThat(ownersOf(scenario)).isEqualTo(leavesByManager);
        }
    }

    private static void assertIdempotent(ApplyScenario scenario, String writer, TreeMap<String, String> appliedValues) {
        ObjectNode before = scenario.object().deepCopy();
        scenario.applyAs(writer, toSpecJson(appliedValues));
        assertThat(scenario.object()).isEqualTo(before);
    }

    private boolean hasConflictInModel(String writer, Map<String, String> appliedValues) {
        return appliedValues.entrySet().stream()
                .anyMatch(leaf -> !leaf.getValue().equals(valuesByLeaf.get(leaf.getKey()))
                        && leavesByManager.entrySet().stream()
                                .anyMatch(owner -> !owner.getKey().equals(writer + " Apply")
                                        && owner.getValue().contains(leaf.getKey())));
    }

    private void applyToModel(String writer, Map<String, String> appliedValues) {
        String applier = writer + " Apply";
        Set<String> left = new TreeSet<>(leavesByManager.getOrDefault(applier, new TreeSet<>()));
        left.removeAll(appliedValues.keySet());
        leavesByManager.put(applier, new TreeSet<>(appliedValues.keySet()));
        appliedValues.forEach((leaf, value) -> {
            if (!value.equals(valuesByLeaf.put(leaf, value))) {
                removeOtherOwners(applier, leaf);
            }
        });
        left.removeIf(leaf -> leavesByManager.values().stream().anyMatch(owned -> owned.contains(leaf)));
        valuesByLeaf.keySet().removeAll(left);
        leavesByManager.values().removeIf(Set::isEmpty);
    }

    private void updateModel(String writer, Map<String, String> next) {
        String updater = writer + " Update";
        Set<String> all = new TreeSet<>(valuesByLeaf.keySet());
        all.addAll(next.keySet());
        for (String leaf : all) {
            String value = next.get(leaf);
            if (value == null) {
                removeOtherOwners("", leaf);
            } else if (!value.equals(valuesByLeaf.get(leaf))) {
                removeOtherOwners(updater, leaf);
                leavesByManager
                        .computeIfAbsent(updater, name -> new TreeSet<>())
                        .add(leaf);
            }
        }
        valuesByLeaf.clear();
        valuesByLeaf.putAll(next);
        leavesByManager.values().removeIf(Set::isEmpty);
    }

    private void removeOtherOwners(String writer, String leaf) {
        leavesByManager.forEach((owner, owned) -> {
            if (!owner.equals(writer)) {
                owned.remove(leaf);
            }
        });
    }

    private static TreeMap<String, String> randomEntries(Random random) {
        TreeMap<String, String> some = new TreeMap<>();
        for (String leaf : LEAF_PATHS) {
            if (random.nextInt(3) == 0) {
                boolean valued = !leaf.startsWith("set");
                some.put(leaf, valued ? Integer.toString(random.nextInt(2)) : "");
            }
        }
        return some;
    }

    private static String toSpecJson(Map<String, String> leaves) {
        ObjectNode spec = Json.object();
        leaves.forEach((leaf, value) -> {
            if (leaf.startsWith("set")) {
                spec.withArray("/set").add(leaf.substring(6, 7));
            } else if (leaf.equals("whole")) {
                spec.putArray("whole").add(value);
            } else if (leaf.contains(".")) {
                spec.withObject("/" + leaf.substring(0, leaf.indexOf('.')))
                        .put(leaf.substring(leaf.indexOf('.') + 1), value);
            } else {
                spec.put(leaf, value);
            }
        });
        return Json.text(spec).replace("\"", "'");
    }

    private static Map<String, String> leavesOf(ApplyScenario scenario) {
        TreeMap<String, String> all = new TreeMap<>();
        for (Map.Entry<String, JsonNode> field : scenario.object().path("spec").properties()) {
            switch (field.getKey()) {
                case "set" -> field.getValue().forEach(item -> all.put("set[=" + item + "]", ""));
                case "whole" -> all.put("whole", field.getValue().path(0).asString());
                case "map", "deep" ->
                    field.getValue()
                            .properties()
                            .forEach(each -> all.put(
                                    field.getKey() + "." + each.getKey(),
                                    each.getValue().asString()));
                default -> all.put(field.getKey(), field.getValue().asString());
            }
        }
        return all;
    }

    /** Returns the owners of leaf fields. The model ignores the ownership of maps and lists. */
    private static Map<String, TreeSet<String>> ownersOf(ApplyScenario scenario) {
        TreeMap<String, TreeSet<String>> all = new TreeMap<>();
        for (String manager : scenario.describeManagers()) {
            String[] words = manager.split(" ");
            TreeSet<String> owned = new TreeSet<>();
            for (String path : manager.substring(manager.indexOf(": ") + 2).split(" ")) {
                if (LEAF_PATHS.contains(path)) {
                    owned.add(path);
                }
            }
            if (!owned.isEmpty()) {
                all.put(words[0] + " " + words[1], owned);
            }
        }
        return all;
    }
}
